// Draws the cards on which the acceptors stand, and the named outlines of their majorities.
import { explained, type Mark } from "../pieces/marks";
import { outline } from "./geometry";
import type { Layout } from "./layout";
import { cardCorner, type Majority, majorityCaption, majorityMarks } from "./majorities";
import { placeNotes } from "./notes";
import type { Item } from "./scene-items";

/** Each title is at the end of the line of acceptors that is nearer to its majority. */
function titleItems(layout: Layout, majorities: readonly Majority[]): Item[] {
  const { titles = [], servers, metrics } = layout;
  const acceptors = [...servers].filter(([, { card }]) => card).map(([host]) => host);
  const middleOf = ({ members }: Majority): number =>
    members.reduce((sum, host) => sum + acceptors.indexOf(host), 0) / members.length;
  const ordered = [...majorities].sort((a, b) => middleOf(a) - middleOf(b));

  return ordered.flatMap((majority, index): Item[] => {
    const isSecond =
      ordered.length > 1 ? index > 0 : middleOf(majority) > (acceptors.length - 1) / 2;
    const slot = titles[Number(isSecond)];
    if (!slot) return [];
    const forms = [metrics.font + 1, 12].map((size) => majorityCaption(majority, size));
    const placed = placeNotes([{ topic: "majority", forms }], slot, { align: 0.5, flow: "middle" });
    return placed.map(({ piece, box }) => ({
      key: `count ${Number(isSecond)}`,
      name: majority.name,
      origin: { x: 0, y: 0 },
      marks: [explained("majority", box.x, box.y, piece)],
      box,
      boxes: [box],
    }));
  });
}

/** Returns the marks under the hosts, and the titles. An outline without a title is left out. */
export function drawCards(
  layout: Layout,
  majorities: readonly Majority[],
): { marks: Mark[]; notes: Item[] } {
  const named = layout.titles?.length ? majorities : [];
  const cards = [...layout.servers.values()].flatMap(({ card }): Mark[] =>
    card
      ? [{ d: outline(card, cardCorner(layout)), fill: "surface", stroke: "line", width: 1 }]
      : [],
  );
  return { marks: [...majorityMarks(layout, named), ...cards], notes: titleItems(layout, named) };
}
