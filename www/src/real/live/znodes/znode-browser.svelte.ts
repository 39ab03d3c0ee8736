// The state of the live Znodes tab. It outlives the tab, so that unsaved edits are not lost.
import { base64 } from "@scure/base";
import { SvelteMap } from "svelte/reactivity";

import { oncePer } from "../../../ui/once-per";
import { parentOf } from "../../../stage/znodes/paths-and-search";
import type { Outcome, Stat, ZkError } from "../gateway/protocol";
import type { PageSession } from "../gateway/page-session.svelte";
import { PathSearch } from "./path-search.svelte";
import { LiveTree } from "./live-tree.svelte";
import { type Edit } from "./text-json-hex";

/** An unsaved edit, and the stat of the value that it started from. */
export type Draft = { edit: Edit; base: Stat };

export type NewZnode = { path: string; mode: string; acl: string; ttl: number };

export class ZnodeBrowser {
  readonly session: PageSession;
  readonly tree: LiveTree;
  readonly search: PathSearch;
  readonly drafts = new SvelteMap<string, Draft>();

  constructor(session: PageSession) {
    this.session = session;
    this.tree = new LiveTree(session);
    this.search = new PathSearch(session);
    session.onpoll = (changes) => this.tree.invalidate(changes);
    const warn = (event: Event): void => {
      if (this.drafts.size > 0) event.preventDefault();
    };
    window.addEventListener("beforeunload", warn, { signal: session.signal });
  }

  /** Writes a draft if the znode has this version. After an error, the draft remains. */
  async save(path: string, bytes: Uint8Array, version: number): Promise<Outcome<{ stat: Stat }>> {
    const sent = this.drafts.get(path);
    const body = { path, data: base64.encode(bytes), version };
    const outcome = await this.session.call<{ stat: Stat }>("set", body);
    if (!outcome.result) {
      this.tree.refresh(path);
      return outcome;
    }
    const { stat } = outcome.result;
    const draft = this.drafts.get(path);
    // The user may have continued typing.
    if (draft && draft !== sent) this.drafts.set(path, { ...draft, base: stat });
    else this.drafts.delete(path);
    this.tree.setValue(path, { bytes, stat });
    return outcome;
  }

  async create(znode: NewZnode, bytes: Uint8Array): Promise<Outcome<{ path: string }>> {
    const body = { ...znode, data: base64.encode(bytes) };
    const outcome = await this.session.call<{ path: string }>("create", body);
    if (outcome.result) {
      this.search.query = "";
      this.tree.refreshChildren(parentOf(outcome.result.path));
    }
    return outcome;
  }

  /** Fails with NOTEMPTY, and deletes nothing, if the znode has more than `descendants`. */
  async delete(path: string, version: number, descendants: number): Promise<ZkError | undefined> {
    const { error } = await this.session.call("delete", { path, version, descendants });
    if (error) return error;
    this.drafts.delete(path);
    this.tree.refreshChildren(parentOf(path));
    this.search.run();
    return undefined;
  }
}

export const browserOf = oncePer((session: PageSession) => new ZnodeBrowser(session));
