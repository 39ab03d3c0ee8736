// Completes the frames of one abridged response with the parts that they repeat.
import type {
  ClientFrame,
  Deltas,
  Frame,
  Host,
  LogEntry,
  MessageFrame,
  ServerFrame,
  Sid,
  SituationFrame,
  WaitFrame,
} from "../../types";

export class DeltaDecoder {
  readonly #deltas: Deltas;
  readonly #servers = new Map<Sid, ServerFrame>();
  readonly #clients = new Map<Host, ClientFrame>();
  #message: MessageFrame | undefined;
  #situation: SituationFrame | undefined;
  #frameCount = 0;
  #serverCount = 0;
  #clientCount = 0;
  #messageCount = 0;

  constructor(deltas: Deltas) {
    this.#deltas = deltas;
  }

  /** Must see the frames in order. It does not modify their parts, which may be shared. */
  complete(frame: Frame): void {
    if (frame.servers.length > 0) frame.servers = frame.servers.map((it) => this.#server(it));
    if (frame.clients.length > 0) frame.clients = frame.clients.map((it) => this.#client(it));
    if (frame.sent.length > 0) frame.sent = frame.sent.map((it) => this.#sent(it));

    const situation = frame.situation ?? this.#situationWithNewWaits();
    if (situation) this.#situation = frame.situation = situation;
    this.#frameCount += 1;
  }

  #situationWithNewWaits(): SituationFrame | undefined {
    const waits = this.#deltas.waits[this.#frameCount];
    const previous = this.#situation;
    if (!waits || !previous) return undefined;
    const complete = waits.map((wait) =>
      typeof wait === "number" ? (previous.waits[wait] as WaitFrame) : wait,
    );
    return { ...previous, waits: complete };
  }

  #sent(message: MessageFrame): MessageFrame {
    const previous = this.#deltas.has_same_fields[this.#messageCount] ? this.#message : undefined;
    this.#messageCount += 1;

    this.#message = previous ? { ...message, fields: previous.fields } : message;
    return this.#message;
  }

  #server(server: ServerFrame): ServerFrame {
    const changes = this.#deltas.states[this.#serverCount];
    const repeated = this.#deltas.logs[this.#serverCount];
    this.#serverCount += 1;

    const previous = this.#servers.get(server.sid);
    const up = changes && previous?.up ? changed(previous.up, changes) : server.up;
    const log = this.#sharedLog(joined(previous?.log, repeated, server.log));

    const complete = { ...server, up, log };
    this.#servers.set(server.sid, complete);
    return complete;
  }

  /** Usually a log has not changed, or another server has the same one. */
  #sharedLog(entries: LogEntry[]): LogEntry[] {
    for (const { log } of this.#servers.values()) {
      const isSame = log.length === entries.length && log.at(-1) === entries.at(-1);
      if (isSame && log.every((entry, index) => entry === entries[index])) return log;
    }
    return entries;
  }

  #client(client: ClientFrame): ClientFrame {
    const repeated = this.#deltas.calls[this.#clientCount];
    this.#clientCount += 1;

    const done = joined(this.#clients.get(client.host)?.done, repeated, client.done);
    const complete = { ...client, done };
    this.#clients.set(client.host, complete);
    return complete;
  }
}

function changed<T extends object>(previous: T, changes: Partial<T>): T {
  return Object.keys(changes).length === 0 ? previous : { ...previous, ...changes };
}

function joined<T>(
  previous: T[] | undefined,
  repeated: [number, number] | undefined,
  added: T[],
): T[] {
  return previous && repeated ? previous.slice(...repeated).concat(added) : added;
}
