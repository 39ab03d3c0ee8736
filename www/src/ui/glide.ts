// Moves an element on every animation frame. Seeking a paused animation lets the browser update the
// element's layer directly. A new `transform` style makes it assign all layers of the page again.

export type Glide = {
  /** Moves to a share of the path, from 0 to 1, in steps of one pixel. */
  seek: (share: number) => void;
  /** Returns the element to the position that its style gives it. */
  cancel: () => void;
};

type Path = readonly { x: number; y: number; scale?: number }[];

/**
 * A transform like `scale(factor)`, by moving towards or away from the viewer. With a real scale, the browser
 * would lay out all SVG text inside the element again in every frame.
 */
export const scaledBy = (factor: number): string =>
  `perspective(1px) translateZ(${1 - 1 / factor}px)`;

function lengthOf(path: Path): number {
  return path.reduce((sum, { x, y }, index) => {
    const before = path[index - 1] ?? { x, y };
    return sum + Math.hypot(x - before.x, y - before.y);
  }, 0);
}

/** `path` holds translations in pixels, and optional scales, at equal intervals of the share. */
export function glide(element: Element, path: Path): Glide {
  // One millisecond of the animation stands for one pixel.
  const duration = Math.max(1, lengthOf(path));
  const keyframes = path.map(({ x, y, scale = 1 }) => ({
    transform: `translate(${x}px,${y}px) ${scale === 1 ? "" : scaledBy(scale)}`,
  }));
  const animation = new Animation(
    new KeyframeEffect(element, keyframes, { duration, fill: "both" }),
  );
  let shown: number;
  return {
    seek(share) {
      const pixel = Math.round(share * duration);
      if (pixel !== shown) animation.currentTime = shown = pixel;
    },
    cancel: () => animation.cancel(),
  };
}
