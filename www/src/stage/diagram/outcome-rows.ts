// The text of the table that compares the outcomes of two runs.
import { formatSeconds } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import type { Outcome, ZnodePair } from "../../engine/model/record/run-outcome";
import { ellipsize } from "../pieces/text";
import { formatTime } from "./names";

export type Cell = { text: string; note?: string; danger?: boolean };
export type OutcomeRow = { name: string; cells: Cell[]; differs: boolean };

const ZNODES_MAX = 3;
const shorten = (text: string, keepEnd: boolean): string =>
  ellipsize(text, 150, { size: 13, weight: 700, fill: "text" }, keepEnd);

function leaderCell({ ensemble, elected_us, rivals }: Outcome): Cell {
  if (!ensemble) return { text: t("diagram.outcome.none") };
  const { phase, leader, epoch } = ensemble;
  const notes = [];
  const isEstablished = phase === "broadcast" && leader !== null;
  if (!isEstablished) notes.push(t(`timeline.phase.${phase}`));
  if (leader !== null && elected_us !== null) {
    const time = formatTime(elected_us);
    notes.push(
      isEstablished
        ? t("diagram.outcome.elected", { time })
        : t("diagram.outcome.electedServer", { server: `S${leader}`, time }),
    );
  }
  if (rivals.length > 0) {
    notes.push(t("diagram.outcome.rivals", { servers: rivals.map((sid) => `S${sid}`) }));
  }
  const name = epoch ? t("diagram.outcome.inEpoch", { server: `S${leader}`, epoch }) : `S${leader}`;
  return { text: isEstablished ? name : t("diagram.outcome.noLeader"), note: notes.join(" · ") };
}

function writesCell({ writes }: Outcome, pairs: readonly ZnodePair[], side: number): Cell {
  const shown = pairs.slice(0, ZNODES_MAX).map(({ path, znodes, differs }) => {
    const znode = znodes[side];
    const other = znodes[1 - side];
    const name = shorten(path, true);
    if (!znode) return t("diagram.outcome.missing", { path: name });
    const text = znode.data
      ? t("diagram.outcome.value", { path: name, data: shorten(znode.data, false) })
      : name;
    return differs && znode.data === other?.data
      ? t("diagram.outcome.version", { znode: text, version: znode.version })
      : text;
  });
  const more = pairs.slice(ZNODES_MAX).filter(({ znodes }) => znodes[side]).length;
  if (more > 0) shown.push(t("diagram.outcome.more", { count: more }));
  const { submitted: count, acknowledged } = writes;
  return {
    text: shown.join(" · ") || t("diagram.outcome.none"),
    note: count > 0 ? t("diagram.outcome.acknowledged", { count, acknowledged }) : "",
  };
}

function outageCell({ outage, ready_us }: Outcome, other: Outcome | undefined): Cell {
  if (ready_us === null) return { text: t("diagram.outcome.notReady") };
  const { total_us, count, open } = outage;
  const notes = [
    count > 1 ? t("diagram.outcome.outages", { count }) : "",
    open ? t("diagram.outcome.ongoing") : "",
    // A run that starts later has had less time for outages.
    ready_us === other?.ready_us ? "" : t("diagram.outcome.ready", { time: formatTime(ready_us) }),
  ];
  return {
    text: count === 0 ? t("diagram.outcome.none") : formatSeconds(total_us),
    note: notes.filter(Boolean).join(" · "),
  };
}

const invariantsCell = ({ violated }: Outcome): Cell =>
  violated.length > 0
    ? { text: t("diagram.outcome.violates", { invariants: violated }), danger: true }
    : { text: t("diagram.outcome.holds") };

export function outcomeRows(
  outcomes: readonly Outcome[],
  pairs: readonly ZnodePair[],
  { isPaxos, hasBug }: { isPaxos: boolean; hasBug: boolean },
): OutcomeRow[] {
  const row = (name: string, cellOf: (outcome: Outcome, side: number) => Cell): OutcomeRow => {
    const cells = outcomes.map(cellOf);
    return { name, cells, differs: cells[0]?.text !== cells[1]?.text };
  };
  const rows = isPaxos
    ? [
        row(t("diagram.outcome.phase"), ({ ensemble }) => ({
          text: t(`timeline.phase.${ensemble?.phase ?? "idle"}`),
        })),
      ]
    : [
        row(t("diagram.outcome.leader"), leaderCell),
        row(t("diagram.outcome.writes"), (outcome, side) => writesCell(outcome, pairs, side)),
        row(t("diagram.outcome.outage"), (outcome, side) =>
          outageCell(outcome, outcomes[1 - side]),
        ),
      ];
  if (hasBug || outcomes.some(({ violated }) => violated.length > 0)) {
    rows.push(row(t("diagram.outcome.invariants"), invariantsCell));
  }
  return rows;
}
