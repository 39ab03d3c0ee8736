// The key along the bottom of the stage. It explains only the symbols that are on screen.
import { t } from "../i18n/t.svelte";
import { at, isGroup, type Mark, type Piece, sized } from "../pieces/marks";
import { messageName } from "../pieces/message";
import { box } from "../pieces/outlines";
import { countedIn, quorumSlot } from "../pieces/slot";
import { label, textWidth } from "../pieces/text";
import { logTile } from "../pieces/tile";
import type { PlacedMessage } from "./messages";
import type { Item, Scene } from "./scene";

/** A symbol, and its meaning in a long and a short form. */
type Entry = { symbol: Piece; texts: string[] };

const TEXT = { size: 12, weight: 500, fill: "muted" };
const SAMPLE = { width: 24, height: 15 };
const [SYMBOL_GAP, ENTRY_GAP] = [5, 13];
const TILES = ["applied", "committed", "acked", "disk", "memory", "truncated"] as const;
const SLOTS = ["in", "expected", "open", "down", "cut"] as const;

function topicsOf(marks: readonly Mark[], topics: string[] = []): string[] {
  for (const mark of marks) {
    if (!isGroup(mark)) continue;
    if (mark.topic) topics.push(mark.topic.name);
    topicsOf(mark.marks, topics);
  }
  return topics;
}

function tileEntries(topics: readonly string[]): Entry[] {
  return TILES.flatMap((state) => {
    // A tile's topic is `tile ZXID STATE`. The sample takes the color of the tile's epoch.
    const topic = topics.findLast((name) => name.startsWith("tile ") && name.endsWith(` ${state}`));
    if (!topic) return [];
    const zxid = { epoch: parseInt(topic.slice("tile ".length)), counter: 0 };
    const symbol = logTile(zxid, state, { ...SAMPLE, blank: true });
    return [{ symbol, texts: [t(`stage.key.${state}`), t(`stage.key.${state}.short`)] }];
  });
}

function slotEntries({ tally }: Scene, topics: readonly string[]): Entry[] {
  if (!tally || !topics.some((name) => name.startsWith("slot "))) return [];
  const { progress } = tally;
  return SLOTS.filter((state) => progress.slots.some((slot) => slot.state === state)).map(
    (state) => ({
      symbol: quorumSlot(countedIn(progress), state, "", SAMPLE.height + 3, SAMPLE.height),
      texts: [t(`stage.key.${state}`)],
    }),
  );
}

/** Spells out an abbreviation. */
function spelled(short: string, meaning: string): Entry {
  const style = { ...TEXT, weight: 800, fill: "text" };
  const symbol = sized(textWidth(short, style), 0, [label(short, 0, 0, style)]);
  return { symbol, texts: [`= ${meaning}`] };
}

function messageEntries(messages: readonly PlacedMessage[]): Entry[] {
  const names = new Map<string, string>();
  for (const { form, message } of messages) {
    const isShort = form === "token" || form === "brief";
    if (isShort && message.letters && message.family !== "client") {
      names.set(message.letters, messageName(message));
    }
  }
  return [...names].sort().map(([letters, name]) => spelled(letters, name));
}

const widthOf = ({ symbol, texts }: Entry, form: number): number =>
  symbol.box.width + SYMBOL_GAP + textWidth(texts.at(form) ?? "", TEXT) + ENTRY_GAP;

/** `margin` is the width to keep free on the right. Entries that do not fit are left out. */
export function keyItem(scene: Scene, messages: readonly PlacedMessage[], margin = 0): Item {
  const { key: area, zoom, cardSize } = scene.layout;
  const topics = topicsOf([...scene.hosts, ...scene.notes].flatMap(({ marks }) => marks));
  const hasBareVote = cardSize === "mini" && topics.includes("vote");
  const hasCount = messages.some(({ stacked }) => stacked.length > 0);
  const entries = [
    ...(hasBareVote ? [spelled(t("stage.vote"), "(epoch, zxid, id)")] : []),
    ...tileEntries(topics),
    ...messageEntries(messages),
    ...slotEntries(scene, topics),
    ...(hasCount ? [spelled("+n", t("stage.key.more"))] : []),
  ];
  const room = area.width - margin / zoom + ENTRY_GAP;
  const form = entries.reduce((sum, entry) => sum + widthOf(entry, 0), 0) <= room ? 0 : -1;
  const middle = area.height / 2;
  const marks: Mark[] = [];
  let x = 0;
  for (const entry of entries) {
    const { symbol, texts } = entry;
    if (x + widthOf(entry, form) > room) break;
    marks.push(
      at(x, middle - symbol.box.height / 2, symbol.marks),
      label(texts.at(form) ?? "", x + symbol.box.width + SYMBOL_GAP, middle, TEXT),
    );
    x += widthOf(entry, form);
  }
  const used = { ...area, width: Math.max(0, x - ENTRY_GAP) };
  const backing = { d: box(0, 0, used.width, used.height, 4), fill: "board" };
  return { key: "key", origin: area, marks: [backing, ...marks], box: used, boxes: [used] };
}
