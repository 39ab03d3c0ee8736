// The selected object, and the znode that the server cards show.
import type { Selection } from "../picture/picture";
import type { Playback } from "../playback/playback.svelte";

/** As a scenario's path, it makes the servers show no value. */
export const NO_PATH = "none";

export class SelectionState {
  scenarioPath = $state<string | null>(null);

  readonly #playback: Playback;
  #current = $state.raw<Selection>(null);
  readonly #shownPath = $derived.by(() => {
    if (this.#current?.kind === "znode") return this.#current.path;
    if (this.scenarioPath === NO_PATH) return null;
    const { record, position } = this.#playback;
    return this.scenarioPath ?? record?.subject(position) ?? this.#stalePath;
  });
  readonly #servers = $derived.by(() => this.#playback.stepPicture?.servers ?? []);
  readonly #data = $derived.by(() => this.#playback.stepPicture?.data);
  /** A recently written znode that some server would read stale. */
  readonly #stalePath: string | null = $derived.by(() => {
    const behind = this.#servers.filter((server) => server.behind);
    const isStale = (path: string): boolean =>
      behind.some((server) => this.#data?.read(server, path).stale);
    const paths = this.#servers.flatMap(({ log }) => log.flatMap(({ path }) => path ?? []));
    return paths.findLast(isStale) ?? null;
  });

  constructor(playback: Playback) {
    this.#playback = playback;
  }

  get current(): Selection {
    return this.#current;
  }

  get shownPath(): string | null {
    return this.#shownPath;
  }

  /** Selecting a moving message suspends playback, so that it does not arrive in the meantime. */
  select(selection: Selection): void {
    this.#current = selection;
    const isMoving =
      selection?.kind === "flight" &&
      this.#playback.picture?.flights.some(
        ({ flight, held, lost }) => flight.id === selection.id && !held && !lost,
      );
    this.#playback.wait("message", isMoving === true);
    this.#playback.followsMessages = selection?.kind === "flight";
  }

  /** Forgets the state of the previous run. */
  reset(): void {
    this.#current = null;
    this.scenarioPath = null;
  }
}
