// Leaves out of a story's picture what its texts do not use, or have not introduced yet.
import { sidOf } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { Host, MessageFrame } from "../../engine/types";
import { type Name, namesIn } from "../../i18n/parts";
import type { StagePart } from "../../stage/ensemble/detail-levels";
import { messageName } from "../../stage/pieces/message";
import { type ChosenEvidence, subjectOf, usesTerm } from "../../stage/subject";
import type { Look, MomentText, ScenarioText } from "../stories/scenario-text";
import { restingFlights } from "./beats/trips";

export const NO_EVIDENCE: ChosenEvidence = { kind: "none", server: null };

/** The moments up to the current one. A run of the sweep comes after all of them. */
function momentsSoFar(
  moments: readonly MomentText[],
  moment: MomentText | undefined,
): readonly MomentText[] {
  const index = moments.findIndex(({ key }) => key === moment?.key);
  return index < 0 ? moments : moments.slice(0, index + 1);
}

/** What the texts and the captions of these moments name. */
const namesOf = (moments: readonly MomentText[]): Name[] =>
  moments.flatMap(({ names, beats = [] }) => [
    ...names,
    ...beats.flatMap(({ caption }) => namesIn(caption.en)),
  ]);

/** A clip also draws what its captions use, and what the screen before it has shown. */
export function hiddenParts(
  { moments, look }: Pick<ScenarioText, "moments" | "look">,
  moment: MomentText | undefined,
  hasEntries: boolean,
  isClip = false,
): StagePart[] {
  const soFar = momentsSoFar(moments, moment);
  const namesEntries =
    soFar.some(({ terms }) => !terms) || namesOf(soFar).some(({ is }) => is === "zxid");
  const beatsSoFar = soFar.flatMap(({ beats = [] }) => beats);
  const texts = moment ? [moment] : [];
  const current = isClip ? [...soFar.slice(-2), ...(moment?.beats ?? [])] : texts;
  const isUnused = {
    logs: !namesEntries && (look.arrangement === "ring" || !hasEntries),
    epochs: ![...soFar, ...beatsSoFar].some((one) => usesTerm(one, "epoch")),
    votes: !current.some((one) => usesTerm(one, "vote")),
    phases: !current.some((one) => usesTerm(one, "discovery")),
    // A face would otherwise change between its id and a value from screen to screen.
    faces: moment !== undefined && moments.some((one) => one.look.path !== look.path),
  } satisfies Partial<Record<StagePart, boolean>>;
  const parts = Object.keys(isUnused) as (keyof typeof isUnused)[];
  return ["long-key", "status", "forecasts", ...parts.filter((part) => isUnused[part])];
}

/** Returns a test for the hosts that are drawn. A client appears with the first text that names it. */
export function introducedHosts(
  moments: readonly MomentText[],
  moment: MomentText | undefined,
): (host: Host) => boolean {
  if (moment && !moment.terms) return () => true;
  const { hosts } = subjectOf(namesOf(momentsSoFar(moments, moment)));
  return (host) => sidOf(host) !== null || hosts.has(host);
}

/** Whether the picture draws a message beside a moment's text. */
export function drawsMessage(
  moments: readonly MomentText[],
  moment: MomentText,
  flight: MessageFrame,
): boolean {
  // The leader ignores this ACK, so a text about ACKs does not mean it.
  if (moment.terms && flight.acknowledges === "UPTODATE") return false;
  const ends = [flight.from, flight.to];
  return usesTerm(moment, messageName(flight)) && ends.every(introducedHosts(moments, moment));
}

export const withChosenViolations = (picture: Picture, look: Look | undefined): Picture =>
  look?.hidesViolations ? { ...picture, broken: [], ending: null } : picture;

/** Leaves out what a moment's drawing shows in its proper place. */
export function withoutDrawn(picture: Picture, moment: MomentText | undefined): Picture {
  const drawing = moment?.drawing;
  if (drawing?.is === "chart") {
    const isCharted = (client: Host): boolean =>
      drawing.lanes.some(({ kind, host }) => kind === "session" && host === client);
    return { ...picture, deadlines: picture.deadlines.filter(({ host }) => !isCharted(host)) };
  }
  if (drawing?.is !== "files") return picture;

  const isInside = ({ path }: { path?: string | null }): boolean =>
    !path || !drawing.paths.includes(path);
  const clients = picture.clients
    .filter(({ host }) => host !== drawing.via)
    .map((client) => ({
      ...client,
      pending: client.pending.filter(isInside),
      done: client.done.filter(isInside),
    }));
  const flights = picture.flights.filter(
    ({ flight }) => isInside(flight) && ![flight.from, flight.to].includes(drawing.via),
  );
  return { ...picture, clients, flights };
}

/** The picture beside a moment's text. It also draws the `actor` of an action that it offers. */
export function calmPicture(
  whole: Picture,
  { moments, set }: ScenarioText,
  moment: MomentText | undefined,
  actor?: Host,
): Picture {
  const picture = withoutDrawn(whole, moment);
  const isIntroduced = introducedHosts(moments, moment);
  const flights = picture.flights.filter(
    ({ flight }) => !moment || drawsMessage(moments, moment, flight),
  );
  return {
    ...withChosenViolations(picture, moment?.look),
    set: set && { ...set, entries: moment?.entries ?? [] },
    clients: picture.clients.filter(({ host }) => isIntroduced(host) || host === actor),
    flights: restingFlights(flights),
    deadlines: !moment || usesTerm(moment, "timer") ? picture.deadlines : [],
  };
}

/** The picture at a step that no text describes, to which a link or an embed's parent can lead. */
export function pictureBetween(
  picture: Picture,
  story: ScenarioText,
  moment: MomentText | undefined,
): Picture {
  const isIntroduced = introducedHosts(story.moments, moment);
  const flights = picture.flights.filter(({ flight }) =>
    [flight.from, flight.to].every(isIntroduced),
  );
  return { ...calmPicture(picture, story, moment), flights };
}
