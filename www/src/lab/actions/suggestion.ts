// The one thing that free play suggests: the first of these that the user has not tried.
import type { LabView } from "../../engine/model/api";
import { isUp } from "../../engine/model/hosts";
import { isWrite } from "./quick-write";

export type Suggestion = "write" | "crash" | "start" | "partition" | "heal" | "dare";

export function suggestionFor({ actions, preparedSteps, stepPicture }: LabView): Suggestion | null {
  if (!stepPicture) return null;
  const tried = actions
    .filter(({ position }) => position > preparedSteps)
    .map(({ details }) => details);
  const hasTried = (keyword: string): boolean =>
    tried.some((action) => action.keyword === keyword && action.target.is !== "caller");
  if (!stepPicture.servers.every(isUp)) return "start";
  if (stepPicture.cuts.length > 0) return "heal";
  if (!tried.some(isWrite)) return "write";
  if (!hasTried("crash")) return "crash";
  if (!hasTried("partition") && stepPicture.servers.length > 1) return "partition";
  return "dare";
}
