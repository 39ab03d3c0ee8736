// The wording of the diagram's labels. A list of texts runs from the longest to the shortest.
import type { Host, MessageFrame } from "../../engine/types";
import type { Decision } from "../../engine/model/diagram/diagram-facts";
import type { Tally } from "../../engine/model/diagram/diagram-tallies";
import { serverHost } from "../../engine/model/hosts";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { fieldOf, messageName } from "../pieces/message";
import { proposalOf } from "../pieces/paxos-messages";
import { ellipsize } from "../pieces/text";
import { voteText } from "../pieces/vote";
import { messageTitle } from "./names";

export type NameOf = (host: Host) => string;

const PAYLOAD_WIDTH = 96;
/** A longer list of voters would be wider than the name of the message above it. */
const NAMED_VOTERS_MAX = 3;

/** Shortens a value, or a path, of which the end is kept. */
export const shortPayload = (text: string, isPath = false): string =>
  ellipsize(text, PAYLOAD_WIDTH, { size: 12, weight: 700, fill: "text" }, isPath);

const quoted = (value: string): string => `“${shortPayload(value)}”`;

/** A message's name and its most telling field. */
export function messageText(message: MessageFrame): string {
  if (message.vote) return `${messageTitle(message)} ${voteText(message.vote)}`;
  const detail = detailOf(message);
  return detail ? `${messageName(message)} ${detail}` : messageTitle(message);
}

function detailOf(message: MessageFrame): string | undefined {
  const { kind, letters, value, path, acknowledges } = message;
  const proposal = proposalOf(message);
  if (proposal) {
    const report = reportOf(message)?.[0];
    if (report) return `(${report})`;
    return proposal.value ? `${proposal.number} ${quoted(proposal.value)}` : proposal.number;
  }
  if (letters === "ERR") return fieldOf(message, "err") || t("stage.message.rejected");
  if (kind === "reply") return value === undefined ? "OK" : quoted(value);
  return acknowledges ?? (path && shortPayload(path, true));
}

/** Returns no text for a reply that only agrees, because the tally of its broadcast counts it. */
export function messageTexts(message: MessageFrame): string[] {
  const report = reportOf(message);
  if (report) return report;
  if (message.reply && message.family !== "client") return [];
  const candidate = message.vote ? [messageTitle(message)] : [];
  return [messageText(message), ...candidate, messageName(message)];
}

/** What a reply says about its sender's earlier promise or proposal, if anything. */
function reportOf(message: MessageFrame): string[] | null {
  const proposal = message.reply ? proposalOf(message) : null;
  if (!proposal) return null;
  const { number } = proposal;
  if (message.paxos?.promised) {
    return [t("diagram.reply.promised", { number }), t("diagram.reply.refuses")];
  }
  if (!message.paxos?.accepted) return null;
  const value = quoted(proposal.value);
  return [`${number} ${value}`, value].map((proposal) => t("diagram.reply.reports", { proposal }));
}

/** No arrow shows that a sender counts itself, so such a tally names the voters. */
export function tallyTexts({ of, voters, need }: Tally, sender: Host, nameOf: NameOf): string[] {
  const tally = t(`diagram.tally.${of}`, { count: voters.length });
  if (need !== null) return [t("diagram.tally.needs", { tally, need })];
  const hosts = voters.map(serverHost);
  if (!hosts.includes(sender) || hosts.length > NAMED_VOTERS_MAX) return [tally];
  return [t("diagram.tally.from", { tally, voters: hosts.map(nameOf).join(", ") }), tally];
}

export function decisionTexts(decision: Decision, nameOf: NameOf): string[] {
  const subject = subjectOf(decision, nameOf);
  const text = t(`diagram.decision.${decision.is}`, { subject });
  const counted = decision.count && t("diagram.decision.count", { text, ...decision.count });
  // A bare zxid is understood beside other commits, but a bare server or value is not.
  return [...(counted ? [counted] : []), text, ...(decision.is === "committed" ? [subject] : [])];
}

function subjectOf(decision: Decision, nameOf: NameOf): string {
  switch (decision.is) {
    case "chosen":
      return quoted(decision.value);
    case "committed":
      return formatZxid(decision.zxid);
    case "elected":
      return nameOf(decision.leader);
  }
}
