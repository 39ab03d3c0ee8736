// Sends the writes of the Znodes tab through a simulated client, and tracks their replies.
import type { CallFrame, ClientFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import type { LabWith } from "../../engine/model/api";
import { quoted, SCRIPT_LINE_MAX } from "../../engine/model/setups/script-text";

export type Write =
  | { op: "create"; path: string; data: string; ephemeral: boolean; sequential: boolean }
  | { op: "set"; path: string; data: string }
  | { op: "delete"; path: string };

/** The number of steps that `awaitReply` takes before it gives up. */
const REPLY_STEPS_MAX = 60;

export const canSend = ({ paused, state, server }: ClientFrame): boolean =>
  !paused && state === "Connected" && server !== null;

function writeLine(client: string, write: Write): string {
  const words = [`${client}:`, write.op, quoted(write.path)];
  if (write.op !== "delete") words.push(quoted(write.data));
  if (write.op === "create" && write.ephemeral) words.push("ephemeral");
  if (write.op === "create" && write.sequential) words.push("sequential");
  return words.join(" ");
}

export class ZnodeWriter {
  readonly #lab: LabWith<"player" | "edits" | "dismiss">;
  #sent = $state.raw<{ run: number; branch: number; host: string; call: string } | null>(null);
  /** Why the last write could not be sent. */
  error = $state<string | null>(null);

  constructor(lab: LabWith<"player" | "edits" | "dismiss">) {
    this.#lab = lab;
  }

  /** The last write as its client sees it at the cursor, or null if the client has not sent it. */
  readonly request: { client: ClientFrame; call: CallFrame } | null = $derived.by(() => {
    const sent = this.#sent;
    if (sent?.run !== this.#lab.runs || sent.branch !== this.#lab.cursor.branch) return null;
    const client = this.#client(({ host }) => host === sent.host);
    const call = callsOf(client).find((candidate) => candidate.call === sent.call);
    return client && call ? { client, call } : null;
  });

  /** Sends a write as the client called `name`, or as a new client if `name` is null. */
  async send(name: string | null, write: Write): Promise<void> {
    this.reset();
    const sender = name ?? this.#unusedName();
    const line = writeLine(sender, write);
    if ([...line].length > SCRIPT_LINE_MAX) {
      this.error = t("data.error.tooLong", { max: SCRIPT_LINE_MAX });
      return;
    }
    if (name === null && !(await this.#connect(sender))) return;
    const isSender = (client: ClientFrame): boolean => client.name === sender;
    const earlier = callsOf(this.#client(isSender)).map(({ call }) => call);
    if (!(await this.#act(line))) return;
    const client = this.#client(isSender);
    const call = callsOf(client).findLast((candidate) => !earlier.includes(candidate.call));
    if (!client || !call) return;
    const { runs, cursor } = this.#lab;
    this.#sent = { run: runs, branch: cursor.branch, host: client.host, call: call.call };
  }

  /** Steps forward until the pending write has its reply. */
  async awaitReply(): Promise<void> {
    for (let step = 0; step < REPLY_STEPS_MAX && this.request?.call.result === null; step += 1) {
      if (!(await this.#lab.player.stepForward())) return;
    }
  }

  reset(): void {
    this.#sent = null;
    this.error = null;
  }

  #connect(name: string): Promise<boolean> {
    const servers = this.#lab.picture?.servers ?? [];
    const serving = servers.filter(({ up }) => up?.serving);
    const sids = [...serving, ...servers.filter((server) => !serving.includes(server))].map(
      ({ sid }) => sid,
    );
    return this.#act(`${name}: connect ${sids.join(",")}`);
  }

  /** Moves a refusal from the page's banner to the form. */
  async #act(line: string): Promise<boolean> {
    if (await this.#lab.edits.act(line)) return true;
    this.error = t("data.error.refused", { message: this.#lab.problem?.message ?? "" });
    this.#lab.dismiss();
    return false;
  }

  #client(matches: (client: ClientFrame) => boolean): ClientFrame | undefined {
    return this.#lab.picture?.clients.find(matches);
  }

  #unusedName(): string {
    const names = (this.#lab.picture?.clients ?? []).map(({ name }) => name);
    let number = names.length + 1;
    while (names.includes(`c${number}`)) number += 1;
    return `c${number}`;
  }
}

const callsOf = (client: ClientFrame | undefined): CallFrame[] =>
  client ? [...client.done, ...client.pending] : [];
