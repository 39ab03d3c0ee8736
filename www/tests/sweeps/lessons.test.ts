// Plays every lesson with the page's model and the real simulator.
import { expect, test } from "vitest";

import { cardOf, LESSONS } from "../../src/course/lesson/catalogue";
import { checkLesson, SEEDS } from "../../tools/check-lesson";
import { casesOfPart, sweepOf, thinned } from "../support/part";

/** One problem of each practice is played in any case. */
const FURTHER_PROBLEMS = sweepOf({ short: 0, whole: SEEDS });

test.each(casesOfPart(thinned(LESSONS, 5)))(
  "%s plays to its end, explains its wrong attempts, and takes at most 8 minutes",
  async (id) => {
    const { defects, card } = await checkLesson(id, FURTHER_PROBLEMS);
    expect(defects).toEqual([]);
    const { minutes, title, about } = cardOf(id);
    expect(card, `npm run lesson -- ${id}`).toMatchObject({ title, about });
    // A reworded caption may change the rounding.
    expect(Math.abs(card.minutes - minutes), `npm run lesson -- ${id}`).toBeLessThanOrEqual(1);
  },
);
