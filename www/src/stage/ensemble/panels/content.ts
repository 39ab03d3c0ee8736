// Chooses the quorum tally and the comparison of votes that the band shows.
import type { QuorumProgress, ServerFrame, VoteComparison } from "../../../engine/types";
import { formatZxid } from "../../../i18n/format";
import { t } from "../../../i18n/t.svelte";
import { called, hostName, serverHost } from "../../../engine/model/hosts";
import type { Picture, Selection } from "../../../engine/model/picture/picture";
import { notableDeadlines } from "../../../engine/model/picture/timer-deadlines";
import { countedIn } from "../../pieces/slot";
import { deadlineEffect, timeLeftText } from "../../pieces/timer-ring";
import { VOTE_FIELDS, type VoteField } from "../../pieces/vote";
import { formatBallot } from "../paxos-figure";

/** `others` has the candidate of each voter that is known to vote for another one. */
export type Tally = {
  sid: number;
  progress: QuorumProgress;
  title: string;
  others: [number, number][];
  /** The name of each slot's server. */
  names: string[];
};
export type Comparison = VoteComparison & {
  sid: number;
  field: VoteField;
  /** `switched`: the loser is the server's old vote. `kept`: the server's own vote wins. */
  kind: "switched" | "kept";
  /** The age of the received vote, if it is an old one. */
  age_us: number | undefined;
};

type Shown = Pick<
  Picture,
  "servers" | "narrated" | "frame" | "voteSwitches" | "deliveredVoteAge_us"
>;

const isVoteField = (field: string | undefined): field is VoteField =>
  VOTE_FIELDS.some((name) => name === field);

const namesOf = (slots: QuorumProgress["slots"], servers: readonly ServerFrame[]): string[] =>
  slots.map(({ sid }) => called(serverHost(sid), servers));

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
    const others = up.tally.flatMap(({ voter, vote }): Tally["others"] =>
      of === "votes" && vote.leader !== candidate ? [[voter, vote.leader]] : [],
    );
    return { sid, progress: up.tray, title, others, names: namesOf(up.tray.slots, servers) };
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
      state: state.counted.includes(one.sid) ? "in" : "open",
    }));
  // The kind only selects the color of the matching messages.
  const of = state.stage === "Accepting" ? "acks" : "votes";
  const { counted, need } = state;
  return {
    sid,
    others: [],
    names: namesOf(slots, servers),
    progress: { of, candidate: null, epoch: null, zxid: null, slots, have: counted.length, need },
    title: t(`stage.paxos.tally.${of}`, {
      server: name,
      ballot: formatBallot(state.ballot, servers),
    }),
  };
}

/**
 * The tally of the selected server, else of the step's election, leader or hosts. While a leader
 * serves, a server that is still LOOKING has nothing to do with the steps of the others.
 */
export function tallyOf(
  { servers, narrated, counter }: Pick<Picture, "servers" | "narrated" | "counter">,
  selection: Selection,
): Tally | null {
  const subject = servers.find(({ sid }) => serverHost(sid) === narrated?.narration[0]?.host);
  const leaders = servers.filter(({ up }) => up?.role === "Leading");
  const named = Object.values(narrated?.narration[0]?.args ?? {}).flatMap((arg) =>
    "hosts" in arg ? arg.hosts : [],
  );
  const candidates = [
    selection?.kind === "server" ? servers.find(({ sid }) => sid === selection.sid) : undefined,
    servers.find(({ sid }) => sid === counter),
    subject?.up?.role === "Looking" ? subject : undefined,
    leaders.find((leader) => leader === subject || leader.sid === subject?.up?.leader),
    ...leaders,
    subject,
    ...servers.filter(({ sid }) => named.includes(serverHost(sid))),
    ...(leaders.some(({ up }) => up?.serving) ? [] : servers),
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
  const compared =
    frame.compared?.filter((one) => servers.some(({ sid }) => sid === one.sid)) ?? [];
  const found = [...compared, server && voteSwitches.get(server.sid), lead].find(
    (one) => one && isVoteField(one.field),
  );
  if (!found || !isVoteField(found.field)) return null;
  const { sid, winner, loser, field, switched } = found;
  const age_us = found === compared[0] ? picture.deliveredVoteAge_us : undefined;
  return { sid, winner, loser, field, age_us, kind: switched ? "switched" : "kept" };
}

export const describeCount = ({ progress: { have, need } }: Tally): string =>
  t("stage.tally.count", { have, need });

export const describeComparison = ({ winner, field }: Comparison): string =>
  t("stage.compare.summary", {
    leader: `S${winner.leader}`,
    field: field === "id" ? t("stage.compare.id") : field,
  });

/** One sentence for each deadline that is running out. */
export const describeDeadlines = (picture: Picture): string[] =>
  notableDeadlines(picture).map((deadline) =>
    t("stage.deadline.summary", {
      host: hostName(deadline.host, picture),
      effect: deadlineEffect(deadline),
      time: timeLeftText(deadline, picture.at_us),
    }),
  );
