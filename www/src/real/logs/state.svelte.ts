// The open logs and the selection. They are kept while the user visits a replay or a lesson.
import { foldsOf } from "./folds";
import type { Failure } from "./protocol";
import { ReaderClient } from "./reader-client";
import type { Finding, Incident, Moment, Replay, Row, Summary } from "./types";

export type Filter = "evidence" | "explained" | "all";

/** What the page explains: an incident, or a finding from one of the folded lines. */
export type Subject = {
  incident: Incident | null;
  /** The cause of the incident, or the finding itself. */
  finding: Finding | null;
  /** The positions of the supporting lines. */
  evidence: number[];
  /** The line that is quoted. */
  row: Moment["row"];
  replay: Replay | null;
};

/** The list shows this many lines at a time. */
export const PAGE_ROWS = 200;

const isSameFile = (a: File, b: File): boolean =>
  a.name === b.name && a.size === b.size && a.lastModified === b.lastModified;

class Logs {
  files = $state.raw<File[]>([]);
  summary = $state.raw<Summary | null>(null);
  /** From 0 to 1 while files are being read. */
  progress = $state<number | null>(null);
  failure = $state.raw<Failure | null>(null);
  subject = $state.raw<Subject | null>(null);
  /** The positions of the lines that the filter "evidence" lists. */
  evidence = $state.raw<number[]>([]);
  showsLines = $state(false);
  moment = $state.raw<Moment | null>(null);
  list = $state.raw<{ filter: Filter; from: number; rows: Row[] }>({
    filter: "explained",
    from: 0,
    rows: [],
  });

  #client: ReaderClient | undefined;
  #reading: { client: ReaderClient; files: File[] } | undefined;
  /** Counts the selections of a subject, so that the last one wins. */
  #selections = 0;

  /** If the new files cannot be read, the open logs stay. */
  async add(sources: readonly (File | string)[]): Promise<void> {
    const known = this.#reading?.files ?? this.files;
    const added = sources.map((one) => (typeof one === "string" ? new File([one], "") : one));
    const files = [
      ...known,
      ...added.filter((file) => !known.some((old) => isSameFile(old, file))),
    ];
    this.cancel();
    const client = new ReaderClient(
      (share) => (this.progress = share),
      (failure) => {
        this.cancel();
        this.failure = failure;
      },
    );
    this.#reading = { client, files };
    this.progress = 0;
    const summary = await client.ask({ do: "read", files });
    this.#reading = undefined;
    this.clear();
    this.#client = client;
    this.files = files;
    this.summary = summary;
    await this.#selectFirst(summary);
  }

  async #selectFirst(summary: Summary): Promise<void> {
    const [incident] = summary.incidents;
    if (incident) return this.selectIncident(incident);

    // Without an incident, a line that was not understood is the most likely sign of trouble.
    const folds = foldsOf(summary);
    const fold = folds.find(({ name }) => name === "unknown") ?? folds[0];
    const [finding] = fold?.findings ?? [];
    if (finding) return this.selectFinding(finding);

    this.showsLines = true;
    return this.select(0, "all");
  }

  cancel(): void {
    this.#reading?.client.close();
    this.#reading = undefined;
    this.progress = this.failure = null;
  }

  clear(): void {
    this.cancel();
    this.#client?.close();
    this.files = [];
    this.summary = this.subject = this.moment = null;
    this.evidence = [];
    this.showsLines = false;
    this.list = { filter: "explained", from: 0, rows: [] };
  }

  selectIncident(incident: Incident): Promise<void> {
    const cause = this.summary?.findings[incident.cause ?? -1] ?? null;
    return this.#selectSubject(incident, cause, (cause ?? incident).position);
  }

  selectFinding(finding: Finding): Promise<void> {
    return this.#selectSubject(null, finding, finding.position);
  }

  async #selectSubject(
    incident: Incident | null,
    finding: Finding | null,
    position: number,
  ): Promise<void> {
    const selection = ++this.#selections;
    const moment = await this.#momentAt(position, incident);
    const replay = moment?.replay ?? (await this.#replayWithin(incident));
    if (!moment || selection !== this.#selections) return;

    const cited = [position, ...(incident?.evidence ?? []), ...(finding?.evidence ?? [])];
    const evidence = cited.filter((one, index) => cited.indexOf(one) === index);
    evidence.sort((a, b) => a - b);
    this.subject = { incident, finding, evidence, row: moment.row, replay };
    this.evidence = evidence;
    this.moment = moment;
    await this.show("evidence");
  }

  async #momentAt(position: number, incident: Incident | null): Promise<Moment | null> {
    const index = incident ? this.summary?.incidents.indexOf(incident) : undefined;
    return (await this.#client?.ask({ do: "moment", position, incident: index })) ?? null;
  }

  /** Returns the replay of the last election that belongs to an incident. */
  async #replayWithin(incident: Incident | null): Promise<Replay | null> {
    const findings = incident?.findings.map((index) => this.summary?.findings[index]);
    const election = findings?.filter((finding) => finding?.kind === "election").at(-1);
    if (!election) return null;
    return (await this.#momentAt(election.position, incident))?.replay ?? null;
  }

  /** Opens the lines that support a conclusion, and selects one of them. */
  openEvidence(evidence: number[], position: number): Promise<void> {
    this.evidence = evidence;
    return this.openLine(position, "evidence");
  }

  async openLine(position: number, filter: Filter): Promise<void> {
    await this.select(position, filter);
    this.showsLines = true;
  }

  /** Selects the same position in the chart and the lines. */
  async select(position: number, filter = this.list.filter): Promise<void> {
    this.moment = await this.#momentAt(position, this.subject?.incident ?? null);
    await this.show(filter);
  }

  /** Lists the page of lines that contains `at`, by default the selected line. */
  async show(filter: Filter, at?: number): Promise<void> {
    at ??= this.moment?.row[filter === "all" ? "index" : "position"] ?? 0;
    const from = filter === "evidence" ? 0 : at - (at % PAGE_ROWS);
    const page = Array.from({ length: PAGE_ROWS }, (_, index) => from + index);
    const positions = filter === "evidence" ? this.evidence : page;
    const rows = await this.#client?.ask(
      filter === "all"
        ? { do: "lines", from, to: from + PAGE_ROWS }
        : { do: "explained", positions },
    );
    this.list = { filter, from, rows: rows ?? [] };
  }
}

export const logs = new Logs();
