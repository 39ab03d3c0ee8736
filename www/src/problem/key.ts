// Computes correct answers without showing the run.
import type { Client } from "../core/client";
import { generateDrill } from "../drills/drill";
import { generatePractice } from "../lesson/practice";
import { LESSON_BRANCH } from "../lesson/steps";
import { isDrill, loadTemplate, type Topic } from "./topics";

/** Evaluates a `predict` line at a position of the client's open run. */
export async function predictAt(client: Client, position: number, line: string): Promise<string> {
  await client.ask({ do: "seek", branch: LESSON_BRANCH, position });
  const { answer } = await client.ask({ do: "predict", line });
  if (answer === undefined) throw new Error(`"${line}" has no answer`);
  return answer;
}

/**
 * Returns the answer to a lesson's problem, or to each decision of a drill. A client must solve one
 * problem at a time, because its simulator holds one run.
 */
export async function answerKey(client: Client, topic: Topic, seed: number): Promise<string[]> {
  if (isDrill(topic)) {
    return (await generateDrill(client, topic, seed)).decisions.map(({ answer }) => answer);
  }
  const { setup, line } = generatePractice(await loadTemplate(topic), seed);
  const { view } = await client.ask({ do: "open", played: setup });
  return [await predictAt(client, view.length, line)];
}
