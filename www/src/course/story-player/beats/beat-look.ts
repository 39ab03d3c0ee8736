// Chooses the view and the evidence with which each beat is shown.
import { sidOf } from "../../../engine/model/hosts";
import type { BranchRecord } from "../../../engine/model/record/branch-record";
import type { Host } from "../../../engine/types";
import type { ChosenEvidence } from "../../../stage/subject";
import type { StageView } from "../../../ui/views";
import { NO_EVIDENCE } from "../calm-picture";
import type { BeatView } from "../../stories/beat-declaration";
import type { Beat } from "./find-beats";

function canDraw(view: StageView, { passages }: Beat): view is BeatView {
  if (view === "data") return passages.length === 0;
  const isReplication = passages.every(({ life }) => /sync|broadcast/.test(life.flight.family));
  return view === "servers" || (view === "logs" && isReplication);
}

/** A clip changes from the Servers view to its screen's view as soon as that can draw the rest. */
export function viewOf(beats: readonly Beat[], index: number, screen: StageView): BeatView {
  const [beat, ...later] = beats.slice(index);
  if (!beat) return "servers";
  const canDrawLater = later.every(
    (one) => (one.view ?? screen) === screen && canDraw(screen, one),
  );
  return beat.view ?? (canDraw(screen, beat) && canDrawLater ? screen : "servers");
}

/** The evidence before and after a beat's contact: the vote that it changes, or its own count. */
export function evidenceOf(
  record: BranchRecord,
  { start, contact, passages }: Beat,
): [ChosenEvidence, ChosenEvidence] {
  const decisions = passages.flatMap(({ position }) => record.frame(position)?.compared ?? []);
  const change = decisions.findLast(({ switched }) => switched);
  if (change) return [NO_EVIDENCE, { kind: "comparison", server: change.sid }];

  const flights = passages.map(({ life }) => life.flight);
  const commonServer = (hosts: Host[]): number | null =>
    new Set(hosts).size === 1 ? sidOf(hosts[0] ?? "") : null;
  const server = [flights.map(({ to }) => to), flights.map(({ from }) => from)]
    .map(commonServer)
    .find((sid) => sid !== null && record.server(sid, start)?.up?.tray);
  if (!server) return [NO_EVIDENCE, NO_EVIDENCE];

  const isElection = record.server(server, start)?.up?.tray?.of === "votes";
  const open: ChosenEvidence = { kind: isElection ? "election" : "tally", server };
  // The server may begin another count as soon as it has completed this one.
  const isFilled = passages.some(({ position }) =>
    record.frame(position)?.filled.some(({ sid }) => sid === server),
  );
  return [open, isFilled && !isElection ? { ...open, position: contact } : open];
}
