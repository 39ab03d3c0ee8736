// The mapping between display time and the track's pixels. A scenario's setup has a scale of its own.

export type TrackScale = {
  /** The width of the setup, which is 0 if there is none. */
  setupWidth: number;
  xOf: (display_ms: number) => number;
  displayTimeAt: (x: number) => number;
};

/** Without a script, the track is at least this long, in milliseconds of playback. */
const LENGTH_MIN_MS = 8000;
const GROWTH = 1.15;
const SETUP_REM = 3.5;
const SETUP_SHARE_MAX = 0.2;

/**
 * Returns the display time at the end of the track. A script, which ends at `scripted`, fills the
 * track. Beyond that, the track grows in jumps, so that labels rarely move, and its length says
 * nothing about what will happen.
 */
export function trackLength(played: number, setup = 0, scripted = 0): number {
  const least = scripted > setup ? scripted - setup : LENGTH_MIN_MS;
  const jumps = Math.ceil(Math.log(Math.max(1, (played - setup) / least)) / Math.log(GROWTH));
  return setup + least * GROWTH ** jumps;
}

/** `setup` and `length` are the display times at which the setup and the track end. */
export function trackScale(setup: number, length: number, width: number, rem: number): TrackScale {
  const setupWidth = setup > 0 ? Math.min(SETUP_REM * rem, SETUP_SHARE_MAX * width) : 0;
  const pixelsPerMs = (width - setupWidth) / (length - setup);
  return {
    setupWidth,
    xOf(display_ms) {
      if (display_ms <= 0) return 0;
      if (display_ms < setup) return (display_ms / setup) * setupWidth;
      return setupWidth + (display_ms - setup) * pixelsPerMs;
    },
    displayTimeAt(x) {
      if (x <= 0) return 0;
      if (x < setupWidth) return (x / setupWidth) * setup;
      return setup + (x - setupWidth) / pixelsPerMs;
    },
  };
}
