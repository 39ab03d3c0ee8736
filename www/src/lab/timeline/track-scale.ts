// The mapping between story time and the track's pixels. A scenario's setup has a scale of its own.

export type TrackScale = {
  /** The width of the setup, which is 0 if there is none. */
  setupWidth: number;
  xOf: (story: number) => number;
  storyAt: (x: number) => number;
};

/** Without a script, the track is at least this long, in milliseconds of playback. */
const LENGTH_MIN_MS = 8000;
const GROWTH = 1.15;
const SETUP_REM = 3.5;
const SETUP_SHARE_MAX = 0.2;

/**
 * Returns the story time at the end of the track. A script, which ends at `scripted`, fills the
 * track. Beyond that, the track grows in jumps, so that labels rarely move, and its length says
 * nothing about what will happen.
 */
export function trackLength(played: number, setup = 0, scripted = 0): number {
  const least = scripted > setup ? scripted - setup : LENGTH_MIN_MS;
  const jumps = Math.ceil(Math.log(Math.max(1, (played - setup) / least)) / Math.log(GROWTH));
  return setup + least * GROWTH ** jumps;
}

/** `setup` and `length` are the story times at which the setup and the track end. */
export function trackScale(setup: number, length: number, width: number, rem: number): TrackScale {
  const setupWidth = setup > 0 ? Math.min(SETUP_REM * rem, SETUP_SHARE_MAX * width) : 0;
  const pixelsPerMs = (width - setupWidth) / (length - setup);
  return {
    setupWidth,
    xOf(story) {
      if (story <= 0) return 0;
      if (story < setup) return (story / setup) * setupWidth;
      return setupWidth + (story - setup) * pixelsPerMs;
    },
    storyAt(x) {
      if (x <= 0) return 0;
      if (x < setupWidth) return (x / setupWidth) * setup;
      return setup + (x - setupWidth) / pixelsPerMs;
    },
  };
}
