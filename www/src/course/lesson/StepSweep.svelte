<!-- The sweep that a step names with `@try`, over the whole of the step's run. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import type { Topic } from "../../engine/model/reruns/what-if.svelte";
  import InlineSweep from "../../lab/what-if/InlineSweep.svelte";
  import { hiddenParts } from "./introduced-parts";
  import type { Lesson } from "./lesson.svelte";
  import { linkBeforeFault } from "./link-before-fault";

  type Props = {
    lab: LabWith<"queries">;
    lesson: Lesson;
    topic: Topic;
    /** Offers to watch a run in the lab, which leaves the lesson. */
    leadsToLab: boolean;
  };
  let { lab, lesson, topic, leadsToLab }: Props = $props();

  const end = $derived(lesson.content.runs.get(lesson.step.run)?.steps);

  async function openInLab(link: string): Promise<void> {
    const { hash } = window.location;
    const rewound = await linkBeforeFault(link).catch(() => link);
    if (window.location.hash === hash) window.location.hash = rewound;
  }
</script>

<InlineSweep
  {lab}
  topic={{ ...topic, end }}
  hidden={hiddenParts(lesson.setting.parts)}
  onlink={leadsToLab ? (link) => void openInLab(link) : undefined}
/>
