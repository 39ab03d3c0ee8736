<!-- A problem that counts toward the user's score, and whose answers survive a reload and Back. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { recordResult } from "../lesson/saved-progress";
  import { PRACTICE } from "../lesson/steps";
  import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
  import { workKey } from "../../engine/model/storage/student-work";
  import Problem from "../problem/Problem.svelte";
  import { isDrill, type Topic } from "../problem/topics";
  import type { Settings } from "../../ui/settings.svelte";

  type Props = {
    settings: Settings;
    topic: Topic;
    seed: number;
    /** Called once, when the result is known. */
    onscored?: (() => void) | undefined;
    onward?: Snippet | undefined;
  };
  let { settings, topic, seed, onscored, onward }: Props = $props();

  type Saved = { choices: string[]; isScored: boolean; isSolved?: boolean };
  const isSaved = ({ choices }: Saved): boolean => choices.every((one) => typeof one === "string");

  const key = $derived(workKey("problem", topic, String(seed)));
  /** Not reactive: the problem reads its choices only when it opens. */
  const saved: Saved = $derived(
    readStored("tab", key, isSaved) ?? { choices: [], isScored: false },
  );

  function onchoose(index: number, choice: string): void {
    saved.choices = [...saved.choices.slice(0, index), choice];
    writeStored("tab", key, saved);
  }

  function onresult(isCorrect: boolean): void {
    // A question counts once. In a drill, the best attempt counts.
    const isFirst = !saved.isScored;
    const isBetter = isDrill(topic) && isCorrect && !saved.isSolved;
    if (!isFirst && !isBetter) return;

    saved.isScored = true;
    saved.isSolved = isCorrect;
    writeStored("tab", key, saved);
    recordResult(topic, PRACTICE, PRACTICE, isCorrect, "");
    if (isFirst) onscored?.();
  }
</script>

<Problem {settings} {topic} {seed} given={saved.choices} {onchoose} {onresult} {onward} />
