// The Logs view in words, for its note and for screen readers.
import type { SyncFrame, SyncProgress } from "../../engine/types";
import { formatZxid, formatZxidHex } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { formatOperation } from "./entries";
import { roleName, serverName } from "./scene";
import type { Cell, Row, Table } from "./align-by-zxid";

export function describeCell({ server }: Row, { entry, state }: Cell): string {
  const args = {
    zxid: formatZxid(entry.zxid),
    hex: formatZxidHex(entry.zxid),
    server: serverName(server.sid),
    state: t(`logs.state.${state}`),
  };
  return [t("logs.entry", args), formatOperation(entry)].filter(Boolean).join(" · ");
}

/** The end of a server's log. */
export function describeEnd(row: Row): string {
  const { server, cells, base } = row;
  const last = cells.get(Math.max(...cells.keys()));
  if (last) return describeCell(row, last);

  const name = serverName(server.sid);
  if (base && base.end >= 0)
    return `${name}: ${t("logs.snapshot", { zxid: formatZxid(base.zxid) })}`;
  return `${name}: ${t(server.isUnknown ? "stage.log.unknown" : "stage.log.empty")}`;
}

/** Explains the rows without entries, unless the table speaks for itself. */
export function describeBlankRows({ rows, columns }: Table): string | null {
  const unknown = rows.filter(({ server }) => server.isUnknown);
  if (unknown.length > 0) return unknown.map(describeEnd).join(" · ");
  return columns.length === 0 ? t("logs.empty") : null;
}

export function describeRepair(learner: number, { leader, last, choice }: SyncProgress): string {
  const names = {
    leader: serverName(leader),
    learner: serverName(learner),
    last: formatZxid(last),
  };
  return choice ? describeSync(choice, names) : t("logs.reported", names);
}

const describeSync = (
  { why, to }: SyncFrame,
  names: Record<"leader" | "learner" | "last", string>,
): string => t(`logs.why.${why}`, { ...names, to: formatZxid(to) });

export function describeRow(row: Row, { columns }: Table): string {
  const { server, base, bracket, repair } = row;
  const name = serverName(server.sid);
  const [from = "", to = ""] = [bracket?.first, bracket?.last].map((column) => {
    const zxid = columns[column ?? -1];
    return zxid ? formatZxid(zxid) : "";
  });
  const parts = [
    `${name} ${roleName(server)}`,
    server.current_epoch !== undefined && `epoch ${server.current_epoch}`,
    server.deposed && t("logs.deposed"),
    server.paused && t("logs.paused"),
    base &&
      (base.kind === "earlier"
        ? t("logs.earlier")
        : t("logs.snapshot", { zxid: formatZxid(base.zxid) })),
    bracket && `committedLog ${from}–${to}`,
    repair && describeRepair(server.sid, repair),
  ];
  return parts.filter(Boolean).join(", ");
}
