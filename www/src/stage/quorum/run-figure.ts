// Turns a run's pair of quorums into a figure and its caption.
import type { Proposal, ServerFrame, Sid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { isOutOfView } from "../logs/entries";
import { called, serverHost } from "../../engine/model/hosts";
import { pieceOf } from "../pieces/server";
import type { Figure, Member } from "./figure-layout";
import { copyOf, type Pair, type PaxosPair, type ZabPair } from "./find-overlapping-quorums";

export type RunFigure = {
  figure: Figure;
  /** The members of each set, in words. */
  descriptions: [string, string];
  verdict: string;
  isLost: boolean;
};

export function runFigure(
  pair: Pair,
  servers: readonly ServerFrame[],
  accepted: ReadonlyMap<Sid, Proposal | null>,
  firstLabel: `quorum.${"zab.logged" | `${Pair["kind"]}.first`}` = `quorum.${pair.kind}.first`,
): RunFigure {
  const { first, second } = pair;
  // The servers are grouped so that each set is contiguous: first only, both, second only, neither.
  const groupOf = ({ sid }: ServerFrame): number =>
    first.includes(sid) ? Number(second.includes(sid)) : second.includes(sid) ? 2 : 3;
  const ordered = servers
    .filter(({ paxos }) => paxos?.acceptor ?? true)
    .sort((a, b) => groupOf(a) - groupOf(b));
  const namesIn = (...groups: number[]): string[] =>
    ordered
      .filter((one) => groups.includes(groupOf(one)))
      .map(({ sid }) => called(serverHost(sid), servers));
  const inFirst = namesIn(0, 1);
  const inBoth = namesIn(1);
  const inSecond = namesIn(1, 2);
  const value =
    pair.kind === "zab"
      ? { text: formatZxid(pair.write.zxid), epoch: pair.write.zxid.epoch }
      : { text: pair.chosen.value, epoch: pair.chosen.ballot.round };
  const args = {
    value: value.text,
    servers: inBoth,
    count: inBoth.length,
    leader: pair.kind === "zab" ? called(serverHost(pair.leader), servers) : "",
    number: pair.kind === "paxos" ? String(pair.ballot.round) : "",
  };
  const members = ordered.map((server): Member => ({
    key: serverHost(server.sid),
    draw: (size) => pieceOf(server, size),
    ...(pair.kind === "zab"
      ? zabHolding(pair, server)
      : paxosHolding(pair, accepted.get(server.sid))),
  }));
  const isLost = pair.kind === "zab" && !pair.leaderHadIt;
  const outcome =
    `${inBoth.length > 0 ? "overlap" : "disjoint"}.${isLost ? "lost" : "kept"}` as const;
  return {
    figure: {
      members,
      value,
      bands: [
        { start: 0, count: inFirst.length, label: t(firstLabel, args) },
        {
          start: namesIn(0).length,
          count: inSecond.length,
          label: t(`quorum.${pair.kind}.second`, args),
        },
      ],
    },
    descriptions: [
      t("quorum.members", { servers: inFirst }),
      t("quorum.members", { servers: inSecond }),
    ],
    verdict: t(pair.kind === "zab" ? `quorum.zab.${outcome}` : "quorum.paxos.overlap", args),
    isLost,
  };
}

type Held = Pick<Member, "holding" | "text">;

function zabHolding({ write, leader, leaderHadIt }: ZabPair, server: ServerFrame): Held {
  const copy = copyOf(server, write);
  if (copy) return { holding: copy.state === "memory" ? "arriving" : "stored" };
  if (server.sid === leader && !leaderHadIt) return { holding: "missing" };
  if (isOutOfView(server, write.zxid)) return { holding: leaderHadIt ? "stored" : "unknown" };
  return { holding: "none" };
}

function paxosHolding({ chosen }: PaxosPair, proposal: Proposal | null | undefined): Held {
  if (!proposal) return { holding: "none" };
  return { holding: proposal.value === chosen.value ? "stored" : "other", text: proposal.value };
}
