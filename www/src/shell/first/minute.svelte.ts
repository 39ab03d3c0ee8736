// The first minute: what a newcomer is asked about the run that he sees, and how far he is. Time stands still for him just
// before the answer can be known, if he has not chosen by then; only while it plays, and only where nobody has been yet.
//
// Who leads, and why, is what the core tells. Not here: words and looks (Card.svelte).
import type { NarrationItem, Frame, Narration } from "../../core/types";
import { isBeat } from "../../i18n/narrate";
import type { LabApi } from "../../model/api";
import { serverHost } from "../../model/hosts";

/** `bet`: who will lead? `known`: that one, and why. `doors`: where to go from here. */
export type Stage = "bet" | "known" | "doors";

/** A server, or that he does not bet; null as long as he has not chosen. */
export type Choice = number | "none" | null;

/** So many moments are between a vote and the end of an election, at most. */
const ELECTION_MOMENTS = 60;

export class FirstMinute {
  #stage = $state.raw<Stage>("bet");
  #choice = $state.raw<Choice>(null);
  #leader = $state.raw<number | null>(null);
  #why = $state.raw<readonly Narration[]>([]);
  /** The leader that was lost; null in the first election. */
  #lost = $state.raw<number | null>(null);
  #late = $state(false);
  /** Where the leader was first seen to lead, or has crashed. */
  #since = 0;
  /** How much had been done when the answer was known. */
  #deeds = 0;
  /** Where time stood still for the question, and how much had been done by then. */
  #held: { position: number; deeds: number } | null = null;

  get stage(): Stage { return this.#stage; }
  /** What the reader has chosen in this election. */
  get choice(): Choice { return this.#choice; }
  get leader(): number | null { return this.#leader; }
  /** What was told of the vote that decided it. */
  get why(): readonly Narration[] { return this.#why; }
  get lost(): number | null { return this.#lost; }
  /** True as soon as the votes tell who will lead: there is nothing to bet on any more. */
  get late(): boolean { return this.#late; }

  /** False where the reader has gone back to before the answer or on to where it is no more, and once he does something else. */
  isTrueOf(lab: LabApi): boolean {
    if (this.#stage !== "known" || !lab.picture) return true;
    return leaderOf(lab.picture) === this.#leader && lab.deeds === this.#deeds;
  }

  choose(choice: Choice): void { if (!this.#late) this.#choice = choice; }
  goOn(): void { this.#stage = "doors"; }

  /** Looks at the run as it is drawn now. */
  see(lab: LabApi): void {
    const { picture } = lab;
    if (!picture || this.#stage === "doors") return;
    const leader = leaderOf(picture);
    if (this.#stage === "known") {
      const isDown = picture.servers.some(({ sid, up }) => sid === this.#leader && up === null);
      // At the very beginning it was down, too.
      const here = lab.cursor.position;
      const crash = lab.marks.find(({ mark, position }) => mark === "crashed" && position > this.#since && position <= here);
      if (isDown && crash) this.#lose(crash.position);
    } else if (leader !== null) {
      // The one that was lost leads: the crash was undone.
      if (leader === this.#lost) this.#lost = null;
      this.#know(leader, lab);
    } else {
      this.#late ||= isTold(lab, this.#since);
      // Back from there, he comes to the question anew.
      if (this.#held && lab.cursor.position < this.#held.position) this.#held = null;
    }
  }

  /**
   * Whether time stands still before this moment, which the run comes to for the first time: it would tell the answer, and he
   * has not chosen. If he lets time go on from there, he does not bet.
   */
  holds(lab: LabApi, next: number): boolean {
    const isOpen = this.#stage === "bet" && this.#choice === null && !this.#late;
    if (!isOpen || lab.storyNow < lab.duration || !decides(lab.frameAt(next)?.told ?? [], lab)) return false;
    const { deeds, cursor: { position } } = lab;
    const isNew = this.#held?.deeds !== deeds;
    if (isNew) this.#held = { position, deeds };
    else this.#choice = "none";
    return isNew;
  }

  /** The leader has crashed: who is next? That is asked once. */
  #lose(position: number): void {
    if (this.#lost !== null) return this.goOn();
    this.#lost = this.#leader;
    this.#since = position;
    this.#choice = null;
    this.#late = false;
    this.#held = null;
    this.#stage = "bet";
  }

  #know(leader: number, lab: LabApi): void {
    const told = lab.moments(ELECTION_MOMENTS).flatMap((moment) => moment.told);
    const deciding = told.filter(isBeat).findLast((beat) => isVoteFor(beat, leader));
    this.#why = deciding ? [deciding] : lab.picture?.moment?.told ?? [];
    this.#leader = leader;
    this.#since = lab.cursor.position;
    this.#deeds = lab.deeds;
    this.#stage = "known";
  }
}

const leaderOf = ({ servers }: Pick<Frame, "servers">): number | null =>
  servers.find(({ up }) => up?.role === "Leading")?.sid ?? null;

const isAbout = ({ args }: NarrationItem, sid: number): boolean => {
  const whom = args["leader"];
  return whom !== undefined && "hosts" in whom && whom.hosts.includes(serverHost(sid));
};

/** Whether a beat tells why a server has changed its vote to this one. */
const isVoteFor = (beat: NarrationItem, sid: number): boolean => beat.tells.startsWith("vote.adopted.") && isAbout(beat, sid);

/**
 * Whether it was told since a step that a quorum votes for the one who will lead. The quorum of another one tells nothing:
 * a better vote may still come. Who will lead is known because the core runs ahead; where it does not, any quorum counts.
 */
const isTold = (lab: LabApi, since: number): boolean =>
  decides(lab.moments(ELECTION_MOMENTS).filter(({ position }) => position > since).flatMap(({ told }) => told), lab);

const decides = (told: readonly Narration[], lab: LabApi): boolean => {
  const quorums = told.filter(isBeat).filter(({ tells }) => tells === "votes.quorum");
  if (quorums.length === 0) return false;
  const next = nextLeader(lab);
  return next === null || quorums.some((beat) => isAbout(beat, next));
};

/** Who is the first to lead after the cursor, as far as the run is known. */
const nextLeader = (lab: LabApi): number | null => {
  for (let position = lab.cursor.position + 1; ; position += 1) {
    const frame = lab.frameAt(position);
    if (!frame) return null;
    const leader = leaderOf(frame);
    if (leader !== null) return leader;
  }
};
