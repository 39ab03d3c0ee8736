// The texts and colors of the track: phases, outages, and the ticks under them.
import { formatSeconds } from "../../i18n/format";
import { isKey, t } from "../../i18n/t.svelte";
import type { ActionAt, LabView, Outage, PhaseSpan } from "../../engine/model/api";
import { sidOf } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { TimeMap } from "../../engine/model/record/time-map";
import type { Suspect } from "../../engine/types";
import { epochLook } from "../../stage/pieces/epoch-colors";
import { actionLabel, capitalize } from "./action-label";
import type { Tick } from "./label-layout";
import { joinRuns, scenarioActions } from "./scenario-actions";

/** A tick whose position is still in playback time. */
export type Annotation = Omit<Tick, "x"> & {
  display_ms: number;
  position: number;
  violation: boolean;
  /** True if a scenario always shows the label. */
  required: boolean;
  /** The position again, if the tick is a fault that "Try every moment" can move. */
  faultAt?: number | undefined;
  /** The number of earlier actions at the same place, which have no annotation. */
  hides?: number | undefined;
};

const PRIORITY = { cause: 5, violation: 4, fault: 3, request: 2, outage: 1, start: 0 };
/** Bounds the number of labels to format for a long script. */
const ACTION_SLOTS = 200;
/** One command stops or starts real servers one by one, at most this far apart. */
const REAL_COMMAND_GAP_US = 500_000;

type SampledAction = ActionAt & { hides?: number };

/** Formats a duration with two significant digits or more: `70 ms`, `0.23 s`, `10.4 s`. */
export function formatDuration(micros: number): string {
  if (micros < 99_500) return `${Math.round(micros / 1000)} ms`;
  return formatSeconds(micros, micros < 1_000_000 ? 2 : 1);
}

const formatTime = (micros: number): string =>
  formatSeconds(micros, micros === 0 ? 0 : micros < 2_000_000 ? 2 : 1);

/** Returns a phase's labels, from the longest to the shortest. */
export function phaseLabels({ phase, epoch }: Pick<PhaseSpan, "phase" | "epoch">): string[] {
  const name = t(`timeline.phase.${phase}`);
  const short = `timeline.phase.${phase}.short` as const;
  if (phase !== "broadcast" || !epoch) return isKey(short) ? [name, t(short)] : [name];
  return [t("timeline.phase.withEpoch", { name, epoch }), t("timeline.epoch", { epoch })];
}

/** Returns the CSS color of a phase, or null for one without progress, which is hatched. */
export function phaseColor({ phase, epoch }: Pick<PhaseSpan, "phase" | "epoch">): string | null {
  switch (phase) {
    case "election":
      return "var(--phase-election)";
    case "discovery":
    case "sync":
    case "prepare":
      return "var(--phase-sync)";
    case "broadcast":
      return `var(--${epochLook(epoch ?? 0).fill})`;
    case "accept":
      return "var(--phase-broadcast)";
    case "chosen":
      return "var(--phase-chosen)";
    default:
      return null;
  }
}

/** An ongoing outage extends past its last step, to the end of what has been played. */
export function playedOutage(outage: Outage, timeMap: TimeMap | undefined, played: number): Outage {
  if (!outage.open || !timeMap || played < outage.to.display_ms) return outage;
  return {
    ...outage,
    to: { ...outage.to, display_ms: played, at_us: timeMap.time(timeMap.place(played)) },
  };
}

export function outageLabels({ from, to, open, stall }: Outage): string[] {
  const duration = formatDuration(to.at_us - from.at_us);
  if (open && to.at_us === from.at_us) return [t("timeline.outage.start")];
  if (stall) {
    const short = t("timeline.outage.stall.short", { duration });
    return [t("timeline.outage.stall", { duration }), short, duration];
  }
  const length = open ? `${duration}…` : duration;
  return [t("timeline.outage", { duration: length }), length];
}

/** The tooltip and accessible name of an outage, which say what is measured. */
export const outageDescription = (outage: Outage): string =>
  t("timeline.outage.description", { label: outageLabels(outage)[0] ?? "" });

/** Returns the ticks of the track. A violation appears only once the user has seen it. */
export function annotationsOf(
  lab: Pick<LabView, "recording" | "track" | "trackOutline" | "marks" | "replay">,
  names: Pick<Picture, "servers">,
  violationsFrom = 0,
  causes: readonly Suspect[] = [],
): Annotation[] {
  if (!lab.recording) return [];
  const { record, timeMap } = lab.recording;
  const at = (position: number, kind: keyof typeof PRIORITY, label = ""): Annotation => ({
    position,
    display_ms: timeMap.at(position),
    time: formatTime(record.frame(position)?.at_us ?? 0),
    label,
    priority: PRIORITY[kind],
    violation: kind === "violation",
    required: PRIORITY[kind] >= PRIORITY.fault,
    cause: kind === "cause" ? causes.findIndex(isAt(position)) + 1 : undefined,
  });
  const { trackOutline, track } = lab;
  // Each cause keeps a tick of its own, even in the setup or on a helper action.
  const causing = track.actions.flatMap((action) => {
    const cause = causes.find(isAt(action.position));
    return cause ? onAllServers(action, cause) : [];
  });
  const isOther = ({ position }: ActionAt): boolean => !causes.some(isAt(position));
  const others = trackOutline
    ? scenarioActions(track.actions, trackOutline, (position) => record.timeAt(position))
    : sampleActions(track.actions.filter(isOther), lab, timeMap);
  const actions: SampledAction[] = [...causing, ...others.filter(isOther)];
  return [
    at(0, "start"),
    ...track.outages
      .flatMap(({ from, to, open }) => (open ? [from] : [from, to]))
      .map(({ position }) => at(position, "outage")),
    ...actions.map((action) => ({
      ...at(
        action.position,
        causes.some(isAt(action.position)) ? "cause" : kindOf(action),
        capitalize(actionLabel(action.details, action.message, names)),
      ),
      faultAt: action.details.is_movable ? action.position : undefined,
      actor: actorOf(action),
      hides: action.hides,
    })),
    ...(lab.replay?.ticks ?? []).map(({ position, label, isFault }) =>
      at(position, isFault ? "fault" : "request", label),
    ),
    ...lab.marks
      .filter(({ mark, position }) => mark === "broken" && position >= violationsFrom)
      .map(({ position }) => at(position, "violation", t("timeline.violation"))),
  ];
}

/** Of many actions at one place, the last is kept. Those at time 0 only set the run up. */
function sampleActions(
  all: readonly ActionAt[],
  { track, replay }: Pick<LabView, "track" | "replay">,
  timeMap: TimeMap,
): SampledAction[] {
  // Real servers start one by one.
  const ready = replay && track.phases.find(({ phase }) => phase === "broadcast")?.from.position;
  const isSetup = ({ position, details }: ActionAt): boolean =>
    timeMap.timeAt(position) === 0 || (position < (ready ?? 0) && details.keyword === "start");
  const gap_us = replay ? REAL_COMMAND_GAP_US : 0;
  const joined = joinRuns(
    all.filter((action) => !isSetup(action)),
    (first, second) => timeMap.timeAt(second) - timeMap.timeAt(first) <= gap_us,
  );

  const slot = Math.max(1, timeMap.at(track.actions.at(-1)?.position ?? 0) / ACTION_SLOTS);
  const actions = new Map<string, SampledAction>();
  for (const action of joined) {
    const key = `${kindOf(action)} ${Math.floor(timeMap.at(action.position) / slot)}`;
    const replaced = actions.get(key);
    actions.set(key, { ...action, hides: replaced ? (replaced.hides ?? 0) + 1 : 0 });
  }
  return [...actions.values()];
}

function actorOf({ details: { target } }: ActionAt): string | undefined {
  if (target.is === "caller") return JSON.stringify([target.host]);
  return "hosts" in target ? JSON.stringify(target.hosts) : undefined;
}

/** The annotations that have a label but no room for it, and the number of actions without one. */
export function omittedFrom<T extends Annotation>(
  annotations: readonly T[],
  labeled: readonly Pick<Annotation, "position" | "label">[],
): { points: T[]; count: number } {
  const keyOf = ({ position, label }: (typeof labeled)[number]): string => `${position} ${label}`;
  const shown = new Set(labeled.map(keyOf));
  const points = annotations.filter((one) => one.label !== "" && !shown.has(keyOf(one)));
  const hidden = annotations.reduce((sum, { hides = 0 }) => sum + hides, 0);
  return { points, count: points.length + hidden };
}

const isAt = (position: number) => (cause: Suspect) => cause.position === position;

const kindOf = ({ details }: ActionAt): "request" | "fault" =>
  details.category === "request" ? "request" : "fault";

/** `crash 2,3` takes one step per server. Returns its last step, as an action on all of them. */
function onAllServers(last: ActionAt, { phrase }: Suspect): ActionAt {
  const { hosts } = phrase.args;
  const servers = hosts && "hosts" in hosts ? hosts.hosts.flatMap((host) => sidOf(host) ?? []) : [];
  const { target } = last.details;
  if (servers.length < 2 || (target.is !== "hosts" && target.is !== "port")) return last;

  const all = servers.map((sid) => ({ is: "server", sid }) as const);
  return { ...last, details: { ...last.details, target: { ...target, hosts: all } } };
}
