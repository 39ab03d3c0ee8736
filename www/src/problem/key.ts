// Computes correct answers without showing the run.
import type { Client } from "../core/client";
import { generateDrill } from "../drills/drill";
import { generatePractice, solvePractice } from "../lesson/practice";
import { isDrill, loadTemplate, type Topic } from "./topics";

export { predictAt } from "../lesson/practice";

/**
 * Returns the answer to a lesson's problem, or to each decision of a drill. A client must solve one
 * problem at a time, because its simulator holds one run.
 */
export async function answerKey(client: Client, topic: Topic, seed: number): Promise<string[]> {
  if (isDrill(topic)) {
    return (await generateDrill(client, topic, seed)).decisions.map(({ answer }) => answer);
  }
  return [await solvePractice(client, generatePractice(await loadTemplate(topic), seed))];
}
