// The two panels on the stage: the quorum tally and the comparison of two votes. Each is returned
// in several forms, largest first.
import type { QuorumProgress, ServerFrame, VoteComparison } from "../core/types";
import { formatZxid } from "../i18n/format";
import { t } from "../i18n/t.svelte";
import { called, serverHost } from "../model/hosts";
import type { Picture, Selection } from "../model/picture";
import { explained, sized, type Mark, type Piece } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { countedIn, quorumSlot } from "../pieces/slot";
import { ellipsize, label, textWidth } from "../pieces/text";
import { VOTE_FIELDS, voteValues, type VoteField } from "../pieces/vote";
import { formatBallot } from "./paxos-card";

export type Tally = { sid: number; progress: QuorumProgress; title: string };
export type Comparison = VoteComparison & {
  sid: number;
  field: VoteField;
  /** `switched`: the loser is the server's old vote. `kept`: the server's own vote wins. */
  kind: "switched" | "kept";
};

type Shown = Pick<Picture, "servers" | "moment" | "frame" | "voteSwitches">;

export const isVoteField = (field: string | undefined): field is VoteField =>
  VOTE_FIELDS.some((name) => name === field);

function tallyAt(server: ServerFrame | undefined, servers: readonly ServerFrame[]): Tally | null {
  if (!server) return null;
  const { sid, up, paxos } = server;
  const name = called(serverHost(sid), servers);
  if (up?.tray) {
    const { candidate, epoch, zxid } = up.tray;
    const of = countedIn(up.tray);
    const title = t(
      of === "votes" && candidate === null ? "stage.tally.anyVotes" : `stage.tally.${of}`,
      {
        server: name,
        candidate: `S${candidate}`,
        epoch: String(epoch),
        zxid: zxid ? formatZxid(zxid) : "",
      },
    );
    return { sid, progress: up.tray, title };
  }
  const state = paxos?.up;
  if (
    !state?.ballot ||
    state.stage === "Idle" ||
    state.stage === "Refused" ||
    state.stage === "Waiting"
  )
    return null;
  if (state.stage === "Done") return null;
  const slots = servers
    .filter((one) => one.paxos?.acceptor)
    .map((one): QuorumProgress["slots"][number] => ({
      sid: one.sid,
      state: state.counted.includes(one.sid) ? "in" : one.paxos?.up ? "open" : "down",
    }));
  // The kind only selects the color of the matching messages.
  const of = state.stage === "Accepting" ? "acks" : "votes";
  const { counted, need } = state;
  return {
    sid,
    progress: { of, candidate: null, epoch: null, zxid: null, slots, have: counted.length, need },
    title: t(`stage.paxos.tally.${of}`, {
      server: name,
      ballot: formatBallot(state.ballot, servers),
    }),
  };
}

/** The tally of the selected server, else of the step's leader, else of the step's subject. */
export function tallyOf(
  { servers, moment }: Pick<Shown, "servers" | "moment">,
  selection: Selection,
): Tally | null {
  const subject = servers.find(({ sid }) => serverHost(sid) === moment?.narration[0]?.host);
  const leaders = servers.filter(({ up }) => up?.role === "Leading");
  const candidates = [
    selection?.kind === "server" ? servers.find(({ sid }) => sid === selection.sid) : undefined,
    leaders.find((leader) => leader === subject || leader.sid === subject?.up?.leader),
    ...leaders,
    subject,
    ...servers,
  ];
  for (const server of candidates) {
    const tally = tallyAt(server, servers);
    if (tally) return tally;
  }
  return null;
}

/** The comparison made in this step, else the one that explains the vote of the tally's server. */
export function comparisonOf(picture: Shown, tally: Tally | null): Comparison | null {
  const { frame, servers, voteSwitches } = picture;
  const server =
    tally?.progress.of === "votes" ? servers.find(({ sid }) => sid === tally.sid) : undefined;
  const lead = server?.vote_lead && { ...server.vote_lead, sid: server.sid, switched: false };
  const found = [...(frame.compared ?? []), server && voteSwitches.get(server.sid), lead].find(
    (one) => one && isVoteField(one.field),
  );
  if (!found || !isVoteField(found.field)) return null;
  const { sid, winner, loser, field, switched } = found;
  return { sid, winner, loser, field, kind: switched ? "switched" : "kept" };
}

function panel(topic: string, width: number, height: number, marks: Mark[]): Piece {
  const frame: Mark = {
    d: box(0, 0, width, height, 13),
    fill: "raised",
    stroke: "peg",
    width: 1.2,
  };
  return sized(width, height, [explained(topic, 0, 0, sized(width, height, [frame, ...marks]))]);
}

/** Widths are rounded up, so that a longer zxid seldom moves a panel. */
const roundedUp = (width: number): number => Math.ceil(width / 12) * 12;

export function tallyForms({ progress, title }: Tally, servers: readonly ServerFrame[]): Piece[] {
  const counts = { have: progress.have, need: progress.need };
  const form = (slot: number, height: number, size: number, beside: boolean): Piece => {
    const pad = size > 12 ? 13 : 8;
    const gap = size > 12 ? 5 : 3;
    const bold = { size, weight: 700, fill: "text" };
    const count = t("stage.tally.count", counts);
    const slotsWidth = progress.slots.length * (slot + gap) - gap;
    const countWidth = textWidth(count, bold);
    const content = beside ? slotsWidth + 12 + countWidth : Math.max(slotsWidth, countWidth);
    const top = pad + size + 7;
    const slots = progress.slots.map(({ sid, state }, index) => {
      const name = called(serverHost(sid), servers);
      const piece = quorumSlot(
        countedIn(progress),
        state,
        slot < 26 ? name.slice(1) : name,
        slot,
        height,
      );
      return explained(`slot ${sid}`, pad + index * (slot + gap), top, piece);
    });
    return panel(
      "tally",
      roundedUp(Math.max(content, textWidth(title, bold)) + 2 * pad),
      top + height + pad + (beside ? 0 : size + 5),
      [
        label(title, pad, pad + size / 2, bold),
        ...slots,
        beside
          ? label(count, pad + slotsWidth + 12, top + height / 2, bold)
          : label(count, pad, top + height + 7 + size / 2, bold),
      ],
    );
  };
  const style = { size: 12, weight: 700, fill: "text" };
  const lines = (...texts: string[]): Piece =>
    panel(
      "tally",
      roundedUp(Math.max(...texts.map((text) => textWidth(text, style))) + 14),
      texts.length * 16 + 8,
      texts.map((text, index) => label(text, 8, 12 + index * 16, style)),
    );
  const short = t("stage.tally.short", counts);
  return [
    form(40, 30, 13.5, true),
    form(34, 28, 13, false),
    form(21, 22, 12, false),
    lines(title, t("stage.tally.count", counts)),
    lines(`${title}: ${short}`),
    lines(ellipsize(title, 118, style), short),
  ];
}

export function comparisonForms({ sid, winner, loser, field, kind }: Comparison): Piece[] {
  const rows = [voteValues(winner), voteValues(loser)];
  const server = `S${sid}`;
  const names = [
    t(`stage.compare.${kind}.winner`, { server }),
    t(`stage.compare.${kind}.loser`, { server }),
  ];
  const decisive = VOTE_FIELDS.indexOf(field);
  const form = (size: number, named: boolean): Piece => {
    const large = size > 16;
    const small = { size: large ? 13 : 12, weight: 600, fill: "muted" };
    const pad = large ? 10 : 5;
    const line = size + (large ? 6 : 4);
    const caption = small.size + 7;
    // The smallest form has neither row names nor verdicts.
    const height = 2 * (pad + line) + caption + (named ? caption : 2);
    const rowY = (row: number): number => pad + caption + (row + 0.5) * line;
    const marks: Mark[] = [];
    let x = pad;
    if (named) {
      names.forEach((name, row) =>
        marks.push(label(name, pad + 4, rowY(row), { ...small, fill: row ? "muted" : "text" })),
      );
      x += roundedUp(Math.max(...names.map((name) => textWidth(name, small))) + 4);
    }
    VOTE_FIELDS.forEach((name, column) => {
      const chosen = column === decisive;
      const verdict = t(
        `stage.compare.${chosen ? "decides" : column < decisive ? "equal" : "unused"}`,
      );
      const value = { size, weight: 800, fill: "text" };
      const texts = rows.map((row) => textWidth(row[name], value));
      const words = (named ? [name, verdict] : [name]).map((word) => textWidth(word, small));
      const width = Math.max(...texts, ...words) + (large ? 18 : chosen ? 12 : named ? 8 : 5);
      if (chosen) {
        const d = box(x, pad - 1, width, height - 2 * pad + 2, 8);
        marks.push({ d, fill: "spot", stroke: "text", width: 1.8 });
      }
      const word = chosen ? { ...small, weight: 700, fill: "text" } : small;
      const center = x + width / 2;
      marks.push(
        label(name, center, pad + small.size / 2 + 4, word, "middle"),
        ...rows.map((row, index) =>
          label(
            row[name],
            center,
            rowY(index),
            { ...value, fill: index ? "muted" : "text" },
            "middle",
          ),
        ),
        label(named ? verdict : "", center, height - pad - small.size / 2 - 4, word, "middle"),
      );
      x += width;
    });
    return panel("comparison", roundedUp(x + pad), height, marks);
  };
  return [form(23, true), form(15, true), form(14, false)];
}
