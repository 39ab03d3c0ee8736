// Moves an element on every animation frame. Seeking a paused animation lets the browser update the
// element's layer directly. A new `transform` style makes it assign all layers of the page again.

export type Glide = {
  /** Moves to a share of the path, from 0 to 1, in steps of one pixel. */
  seek: (share: number) => void;
  /** Returns the element to the position that its style gives it. */
  cancel: () => void;
};

/** `path` holds evenly spaced translations in pixels. */
export function glide(element: Element, path: readonly { x: number; y: number }[]): Glide {
  const [first = { x: 0, y: 0 }, last = first] = [path[0], path.at(-1)];
  // One millisecond of the animation stands for one pixel.
  const duration = Math.max(1, Math.hypot(last.x - first.x, last.y - first.y));
  const keyframes = path.map(({ x, y }) => ({ transform: `translate(${x}px,${y}px)` }));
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
