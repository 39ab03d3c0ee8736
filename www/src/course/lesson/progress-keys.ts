// Where the browser stores the user's progress. The start page imports this without the course.
import { readText } from "../../engine/model/storage/browser-storage";

export const KEYS = {
  finished: "zablab.lessons",
  results: "zablab.results",
  /** The lesson from which the lessons continue, and the step at which it continues. */
  position: "zablab.place",
  /** The step at which each lesson continues, as `LESSON:STEP`. The latest is last. */
  steps: "zablab.steps",
  /** The same for short versions, which do not finish their lessons. */
  shortFinished: "zablab.shortLessons",
  shortSteps: "zablab.shortSteps",
  /** The latest practice results and wrong predictions, oldest first, as `TOPIC:1` or `TOPIC:0`. */
  outcomes: "zablab.outcomes",
  /** The answered problems on the topics of the one-hour route, as `TOPIC/SEED`, oldest first. */
  hourProblems: "zablab.hourProblems",
  /** The furthest screen to which the user has turned in each story, as `STORY:SCREEN`. */
  screens: "zablab.screens",
  /** The part of the course that the main button continues. */
  stage: "zablab.stage",
} as const;

export const hasProgress = (): boolean =>
  Object.values(KEYS).some((key) => Boolean(readText("browser", key)));
