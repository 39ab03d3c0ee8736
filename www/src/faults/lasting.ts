// The faults that last: their signs, their words, and the lines that end them.
import { FORMS } from "../core/acts";
import type { FaultsFrame } from "../core/types";
import { t } from "../i18n/t.svelte";
import { called, scriptHost, sidOf } from "../model/hosts";
import type { Picture } from "../model/picture";

type Lasting = FaultsFrame["lasting"][number];

/** What is shown, each with what its number is divided by. A backup is no fault. */
const SCALES = {
  Pause: 1, SlowDisk: 1e3, HoldReads: 1, FillDisk: 1, JumpClock: 1e6, DriftClock: 1e4, Delay: 1e3, Jitter: 1e3, Lossy: 1, Double: 1,
};
/** The longest time that a script can name. */
const HOUR_US = 3_600_000_000;

export type Shown = Lasting & { act: keyof typeof SCALES };

export const shownOf = (faults: FaultsFrame | null): Shown[] =>
  (faults?.lasting ?? []).filter((one): one is Shown => Object.hasOwn(SCALES, one.act));

export const wordsOf = ({ act, host, to, value }: Shown, { servers }: Pick<Picture, "servers">): string =>
  t(`lasting.${act}`, { host: called(host, servers), to: called(to ?? "", servers), value: value / SCALES[act] });

/** The line that ends it. */
export function mending({ act, host, to, value, usual }: Shown, picture: Picture): string {
  const where = [host, ...(to === null ? [] : [to])].map((end) => scriptHost(end, picture)).join("->");
  switch (act) {
    case "Pause": return sidOf(host) === null ? `${where}: resume` : `resume ${where}`;
    case "FillDisk": return `free-disk ${where}`;
    case "HoldReads":
    case "Double": return "heal";
    case "JumpClock": return `jump-clock ${where} ${value > 0 ? "back " : ""}${Math.min(Math.abs(value), HOUR_US)}us`;
    case "DriftClock":
    case "Lossy": return `${FORMS[act].word} ${where} ${usual}`;
    default: return `${FORMS[act].word} ${where} ${usual}us`;
  }
}
