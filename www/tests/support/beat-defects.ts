// Checks the pictures of a playback against the frames of its run, and against its own captions.
import { serverHost } from "../../src/engine/model/hosts";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { BranchRecord } from "../../src/engine/model/record/branch-record";
import type { Frame, ServerFrame } from "../../src/engine/types";
import { captionOf } from "../../src/i18n/caption";
import { formatZxid } from "../../src/i18n/format";
import { FRAME_MS } from "./virtual-lab";

const VISIBLE_MS = 600;
/** A token that covers more of its way in one frame has jumped. */
const STRIDE_MAX = FRAME_MS / VISIBLE_MS;
const SOON_US = 50_000;

const textOf = (picture: Picture): string => captionOf(picture).text;

/** What a step does that must be in a beat, as the words that its caption then has. */
function newsOf(record: BranchRecord, frame: Frame): RegExp[] {
  const before = (sid: number) => record.server(sid, frame.position - 1);
  const news = [];
  for (const { sid, up, log } of frame.servers) {
    if (up?.role !== "Leading") continue;
    const was = before(sid)?.up;
    if (was?.role !== "Leading") news.push(new RegExp(`S${sid} (wins|is elected|becomes leader)`));
    const applied = log.find(({ zxid }) => formatZxid(zxid) === formatZxid(up.last_applied));
    const isNew = was?.serving && formatZxid(was.last_applied) !== formatZxid(up.last_applied);
    if (isNew && applied?.op === "set")
      news.push(new RegExp(`commits (\\d+:\\d+ to )?${formatZxid(applied.zxid)}`));
  }
  if (frame.discards?.some(({ entries }) => entries.length > 0)) news.push(/discards? /);
  if (frame.mark === "expired") news.push(/session/);
  if (frame.chosen_values?.length) news.push(/is chosen/);
  return news;
}

/** `pictures` are those between two actions. */
export function missedNews(record: BranchRecord, pictures: readonly Picture[]): string[] {
  const [first, last] = [pictures[0], pictures.at(-1)];
  const defects = [];
  for (let at = (first?.cursor.position ?? 0) + 1; at < (last?.cursor.position ?? 0); at += 1) {
    const frame = record.frame(at);
    if (!frame) continue;
    const next = pictures.findIndex(({ cursor }) => cursor.position >= at);
    const isCounted = [pictures[next - 1], pictures[next]].some(
      (picture) => picture?.beat?.interlude?.is === "fastForward",
    );
    if (isCounted || (last?.at_us ?? 0) - frame.at_us <= SOON_US) continue;

    const soon = pictures.slice(next).filter(({ at_us }) => at_us - frame.at_us <= SOON_US);
    const captions = [...new Set(soon.map(textOf))];
    for (const words of newsOf(record, frame)) {
      if (!captions.some((text) => words.test(text)))
        defects.push(`step ${at} lacks ${words}: ${captions.join(" | ")}`);
    }
  }
  return defects;
}

/** The causes that are too brief, or that stop or jump on their way. */
export function unsteadyCauses(pictures: readonly Picture[]): string[] {
  const ways = new Map<string, { name: string; shares: number[] }>();
  for (const { flights, isPlaying } of pictures) {
    for (const { flight, progress, isBackground, cut, held, lost } of flights) {
      if (!isPlaying || isBackground || cut || held || lost) continue;
      const name = `${flight.kind} ${flight.from}→${flight.to}`;
      const way = ways.get(flight.id) ?? { name, shares: [] };
      way.shares.push(progress);
      ways.set(flight.id, way);
    }
  }

  const isUnderWay = (id: string) =>
    pictures.at(-1)?.flights.some(({ flight }) => flight.id === id);
  return [...ways].flatMap(([id, { name, shares }]) => {
    const strides = shares.slice(1).map((share, index) => share - (shares[index] ?? 0));
    if (strides.some((stride) => stride <= 0)) return `${name} stops`;
    if (strides.some((stride) => stride > STRIDE_MAX)) return `${name} jumps`;
    if (isUnderWay(id)) return [];
    if ((shares.at(-1) ?? 0) < 1 - 2 * STRIDE_MAX) return `${name} does not arrive`;
    return shares.length * FRAME_MS < VISIBLE_MS ? `${name} is too brief` : [];
  });
}

type Claim = [words: RegExp, holds: (server: ServerFrame, argument: string) => boolean | undefined];

const hasEntry = ({ log }: ServerFrame, zxid: string): boolean =>
  log.some((entry) => formatZxid(entry.zxid) === zxid && entry.state !== "truncated");

/** What the words after a sentence's subject claim about each server in it. */
const CLAIMS: Claim[] = [
  [/^(?:, the leader,)? crash/, ({ up, paxos }) => !up && !paxos?.up],
  [/^ starts? and/, ({ up, paxos }) => Boolean(up ?? paxos?.up)],
  [/^ switch(?:es)? (?:its|their) votes? to S(\d)/, ({ up }, sid) => up?.vote?.leader === +sid],
  [/^ wins the election/, ({ up }) => up?.role === "Leading"],
  [/^ steps down/, ({ up }) => up?.role !== "Leading"],
  [/^ accepts? epoch (\d+)/, ({ up }, epoch) => up?.epochs.accepted === +epoch],
  [/^ starts serving/, ({ up }) => up?.serving],
  [/^ logs? (\d+:\d+)/, hasEntry],
  [/^ discards? (\d+:\d+)/, (server, zxid) => !hasEntry(server, zxid)],
  [/^ still follows? S(\d)/, ({ up }, sid) => up?.leader === +sid],
  [/^ accepts? “(.*?)”/, ({ paxos }, value) => paxos?.up?.accepted?.value === value],
];

/** The captions that announce a decision too early, name what is not in flight, or are false. */
export function falseCaptions(pictures: readonly Picture[]): string[] {
  const defects = new Set<string>();
  for (const picture of pictures) {
    const { beat, flights, servers, cursor } = picture;
    if (!beat) continue;
    const text = textOf(picture);
    const isInFlight = ({ id }: { id: string }) => flights.some(({ flight }) => flight.id === id);
    if (beat.sentences.length === 0 && beat.causes && !beat.causes.some(isInFlight))
      defects.add(`step ${cursor.position} has none of these messages: ${text}`);

    for (const [, subject = "", rest = ""] of text.matchAll(
      /(?:^|\. )((?:[SA]\d(?:, and |, | and )?)+)([^.]*)/g,
    )) {
      const named = servers.filter(({ sid, paxos }) =>
        subject.includes(paxos?.name ?? serverHost(sid).toUpperCase()),
      );
      for (const [words, holds] of CLAIMS) {
        const match = words.exec(rest);
        if (match && !named.every((server) => holds(server, match[1] ?? "")))
          defects.add(`false at step ${cursor.position}: ${text}`);
      }
    }
  }
  return [...defects];
}
