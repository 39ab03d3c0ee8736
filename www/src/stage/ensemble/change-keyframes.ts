// The animation of each kind of change. None of them makes the browser lay out the page.
import { scaledBy } from "../../ui/glide";
import type { Change } from "./scene-changes";

export const CHANGE_MS = 450;

const SETTLE = "cubic-bezier(0.2, 0.8, 0.3, 1)";
/** A pulse grows by this many layout units at most, so that a wide part stays in its place. */
const PULSE_GROWTH = 14;

const largestScale = (width: number): number => 1 + Math.min(0.2, PULSE_GROWTH / width);

/** The glow that spreads from a result, whose width is in layout units. */
export const haloKeyframes = (width: number): Keyframe[] => [
  { opacity: 0.9, transform: "scale(1)" },
  { opacity: 0.9, offset: 0.4 },
  { opacity: 0, transform: `scale(${largestScale(width)})` },
];

/** For a card, the glow is its blank face, which turns towards the viewer before the text appears. */
export const CARD_TURN: Keyframe[] = [
  { opacity: 1, transform: "scaleY(0)", easing: "ease-out" },
  { opacity: 1, transform: "scaleY(1)", offset: 0.25 },
  { opacity: 1, offset: 0.6 },
  { opacity: 0, transform: "scaleY(1)" },
];

/** `scale` is in pixels per layout unit. */
export function keyframesOf({ effect, part: { box } }: Change, scale: number): Keyframe[] {
  const height = box.height * scale;
  switch (effect.is) {
    case "drop":
      return [
        { translate: `0 ${-1.5 * height}px`, opacity: 0, easing: "ease-in" },
        { translate: "0 2px", opacity: 1, offset: 0.5 },
        { translate: "0 0", offset: 0.7 },
        { translate: "0 0" },
      ];
    case "pulse": {
      const largest = largestScale(box.width);
      return [1, largest, 1].map((factor) => ({ transform: scaledBy(factor), easing: "ease-out" }));
    }
    case "land":
      return [
        { transform: scaledBy(1.2), translate: `0 ${-0.12 * height}px`, easing: SETTLE },
        { transform: scaledBy(1), translate: "0 0" },
      ];
    case "flip":
      return [
        { opacity: 0 },
        { opacity: 0, offset: 0.1 },
        { opacity: 1, offset: 0.25 },
        { opacity: 1 },
      ];
    case "slide":
      return [
        {
          translate: `${effect.from.x * scale}px ${effect.from.y * scale}px`,
          easing: "ease-in-out",
        },
        { translate: "0 0" },
      ];
    case "swing":
      return [
        { transform: `rotate(${effect.turn}deg) scale(${effect.scale})`, easing: SETTLE },
        { transform: "rotate(0deg) scale(1)" },
      ];
  }
}

/** The point around which a part turns. As a keyframe, it would keep the animation on the main thread. */
export function originOf({ effect, part: { box } }: Change, scale: number): string | undefined {
  if (effect.is !== "swing") return undefined;
  return `${(effect.pivot.x - box.x) * scale}px ${(effect.pivot.y - box.y) * scale}px`;
}
