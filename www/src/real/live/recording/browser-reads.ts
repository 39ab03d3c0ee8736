// Recognizes the steps in which the Znodes tab reads the tree, so that they count as routine,
// and the watches that it sets, so that they are not shown.
import type { CallFrame, ClientFrame, Frame, Hex, MessageId } from "../../../engine/types";

/** The tab's requests that set no watch. */
const UNWATCHED = ["getAcl", "removeWatches", "multiRead"];

export class BrowserReads {
  /** The sessions that this page has had. */
  readonly sessions = new Set<Hex>();

  /** The words of the console's commands. The console shares the session, and must stay visible. */
  readonly #typed = new Set<string>();
  /** The tab's requests and replies that are in flight. */
  readonly #messages = new Set<MessageId>();

  onCommand(line: string): void {
    if (!/\s-w\b|getAcl|addWatch|removewatches/i.test(line)) return;
    for (const word of line.split(/[\s"']+/)) this.#typed.add(word);
  }

  /** Call it once for each frame, in order. */
  includes({ narration, clients, sent, ended, mark }: Frame): boolean {
    const asker = narration.find((item) => item.key === "client.asks")?.host;
    const client = clients.find(({ host }) => host === asker);
    const isRequest =
      this.sessions.has(client?.session ?? "") && this.#isRead(client?.pending.at(-1));
    const isDelivery = ended.filter(({ id }) => this.#messages.delete(id)).length > 0;
    if ((!isRequest && !isDelivery) || mark !== null) return false;
    for (const { id } of sent) this.#messages.add(id);
    return true;
  }

  /** True for a watch of the tab, as opposed to one that the user has set in the console. */
  ownsWatch(session: Hex | null, path: string): boolean {
    return this.sessions.has(session ?? "") && !this.#typed.has(path);
  }

  withoutWatches(client: ClientFrame): ClientFrame {
    const watches = client.watches.filter(({ path }) => !this.ownsWatch(client.session, path));
    return watches.length < client.watches.length ? { ...client, watches } : client;
  }

  #isRead(call: CallFrame | undefined): boolean {
    if (!call || this.#typed.has(call.path ?? "\0")) return false;
    return UNWATCHED.includes(call.op) || call.sets_watch === true;
  }
}
