// Chooses the beats that the track can mark with separate dots.

/** Dots that are closer than this touch. */
const PITCH_PX = 9;
/** A longer row of touching dots says nothing about where to click. */
const ROW_MAX = 8;

/** Thins out short rows of touching dots, and drops long ones. `dots` are in the track's order. */
export function spacedDots<Dot extends { x: number }>(dots: readonly Dot[]): Dot[] {
  const rows: Dot[][] = [];
  for (const dot of dots) {
    const row = rows.at(-1);
    if (row && dot.x - (row.at(-1)?.x ?? 0) < PITCH_PX) row.push(dot);
    else rows.push([dot]);
  }

  const shown: Dot[] = [];
  for (const dot of rows.filter((row) => row.length <= ROW_MAX).flat()) {
    if (dot.x - (shown.at(-1)?.x ?? -Infinity) >= PITCH_PX) shown.push(dot);
  }
  return shown;
}
