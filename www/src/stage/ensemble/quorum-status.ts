// The line that says how many voters are up, and how many form a quorum.
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import type { Picture } from "../../engine/model/picture/picture";

/** The frames report the size of a correct quorum, which servers with bug M30 do not use. */
export const hasWrongQuorum = (bugs: readonly string[] = []): boolean => bugs.includes("M30");

/** Returns the forms of the line, from the longest to the shortest. */
export function statusForms(
  {
    ensemble,
    servers,
    faults,
    situation,
  }: Pick<Picture, "ensemble" | "servers" | "faults" | "situation">,
  bugs?: readonly string[],
): string[] {
  if (!ensemble) return [];
  const { up, voters, quorum } = ensemble;
  const hasNonVoters = servers.length > voters && !servers[0]?.paxos;
  const key = hasNonVoters ? "stage.status.voters" : "stage.status";
  const count = t(`${key}.count`, { up, voters });
  if (hasWrongQuorum(bugs)) return [count];
  // Enough voters are up, but partitions or pauses keep them from forming a quorum.
  if (up >= quorum && faults?.quorum === false && !ensemble.available)
    return [t("stage.status.split", { up, voters })];
  if (situation?.has_weights) return [count];
  return [t(key, { up, voters, quorum }), t(`${key}.short`, { up, voters, quorum }), count];
}

/** `forms` go from the longest to the shortest. `alarming` means that no quorum is possible. */
export type Status = { forms: string[]; alarming: boolean };

/** The line with the last committed transaction, or with whether Paxos has chosen a value. */
export function statusOf(
  picture: Picture,
  bugs: readonly string[] | undefined,
  hasZxids: boolean,
): Status {
  const { ensemble, faults } = picture;
  const forms = statusForms(picture, bugs);
  const zxid = hasZxids ? ensemble?.last_committed : null;
  const progress =
    ensemble?.phase === "chosen"
      ? t("stage.paxos.chosen")
      : zxid && t("stage.committed", { zxid: formatZxid(zxid) });
  return {
    forms: progress ? [`${forms[0]} · ${progress}`, ...forms] : forms,
    alarming: faults?.quorum === false && !ensemble?.available,
  };
}
