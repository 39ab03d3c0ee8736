// Parses questions.txt.
import { dataLines } from "../data-lines";
import file from "./questions.txt?raw";

function parseQuestions(): Map<string, string[]> {
  const byRoute = new Map<string, string[]>();
  let routes: string[] = [];
  for (const line of dataLines(file)) {
    if (line.startsWith("/")) {
      routes = line.split(" ").map((path) => `#${path}`);
      continue;
    }
    const questions = line.split(/[?？]\s*/).filter(Boolean);
    for (const route of routes) byRoute.set(route, [...(byRoute.get(route) ?? []), ...questions]);
  }
  return byRoute;
}

/** The questions that each route answers. */
export const QUESTIONS: ReadonlyMap<string, readonly string[]> = parseQuestions();
