// The real servers as the live page shows them at the present, and the actions on them.
import type { ClientFrame, Frame, Hex } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import type { Action } from "../../engine/model/record/branching-run";
import type { Picture } from "../../engine/model/picture/picture";
import { BrowserReads } from "./recording/browser-reads";
import type { RecordedServers } from "./recording/recorded-backend.svelte";
import type { RecordedLab } from "./recording/recorded-lab";
import { nameClients } from "./stage/client-names";
import { PastPictures } from "./stage/past-pictures.svelte";
import { presentPicture, statusPicture } from "./stage/picture";
import { isProtected } from "./stage/protected-values";
import type { Status } from "./status-types";
import { watchedPicture } from "./watch/picture";
import type { Watched } from "./watch/watched-types";

export type Ensemble = {
  readonly lab: RecordedLab;
  readonly status: Status | null;
  readonly watched?: Watched | null;
  /** A session that the stage leaves out. */
  readonly hiddenSession: Hex | null;
  perform(action: string): Promise<boolean>;
};

export class LiveServers implements RecordedServers {
  readonly browserReads = new BrowserReads();
  readonly past: PastPictures;

  readonly #ensemble: Ensemble;
  #previousNames: ReadonlyMap<Hex, string> | undefined;

  /** Unlike the picture, these keep their identity between steps. */
  readonly #replayedClients = $derived.by(() => this.#ensemble.lab.backend.replayed?.clients ?? []);

  /** The name of each open session's client, by session id. */
  readonly clientNames: ReadonlyMap<Hex, string> = $derived.by(() => {
    const sessions = this.#ensemble.status?.sessions.items.map(({ id }) => id) ?? [];
    this.#previousNames = nameClients(sessions, this.#replayedClients, this.#previousNames);
    return this.#previousNames;
  });

  readonly isRecording: boolean = $derived.by(
    () => this.#ensemble.status?.recording.state === "on",
  );

  /** Comes from the recording if that is up to date, and otherwise from the status. */
  readonly picture: Picture | null = $derived.by(() => {
    const { lab, status, watched, hiddenSession } = this.#ensemble;
    if (watched) return watchedPicture(watched);
    const { current, replayed } = lab.backend;
    if (current && replayed) return presentPicture(replayed, lab.selection, hiddenSession);
    return status && statusPicture(status, this.clientNames, lab.selection, hiddenSession);
  });

  constructor(ensemble: Ensemble) {
    this.#ensemble = ensemble;
    this.past = new PastPictures(ensemble);
  }

  get needsSimulator(): boolean {
    return this.#ensemble.lab.backend.current;
  }

  /** The stage shows only the values that any client may read. */
  mayShow(path: string): boolean {
    const { current, replayed } = this.#ensemble.lab.backend;
    if (!current || !replayed) return false;
    return !isProtected(replayed, path);
  }

  async perform(action: Action): Promise<boolean> {
    // `zablab up` refuses the lines that it does not understand.
    if ("line" in action) return this.#ensemble.perform(action.line);
    this.#ensemble.lab.refuse(t("live.action.simulatorOnly"));
    return false;
  }

  showClient(client: ClientFrame): ClientFrame {
    return this.browserReads.withoutWatches(client);
  }

  isNoise(frame: Frame): boolean {
    return this.browserReads.includes(frame);
  }
}
