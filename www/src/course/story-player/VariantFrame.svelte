<!-- Puts a story's drawing beside a run of its sweep. The sweep has only that run's last frame, so a
  spare simulator records it. -->
<script lang="ts">
  import { onMount, type Snippet } from "svelte";

  import { type Picture, pictureAt } from "../../engine/model/picture/picture";
  import type { BranchRecord } from "../../engine/model/record/branch-record";
  import { BranchingRun } from "../../engine/model/record/branching-run";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import type { WorkerClient } from "../../engine/worker-client";
  import type { ScreenText } from "../stories/scenario-text";
  import DrawingFrame from "./DrawingFrame.svelte";

  type Props = {
    screen: ScreenText | undefined;
    variant: Picture;
    /** Returns the link of the selected run. */
    link: () => Promise<string | null>;
    children: Snippet;
  };
  let { screen, variant, link, children }: Props = $props();

  const STILL = { heartbeats: false, reducedMotion: true };

  let recorded = $state.raw<{ record: BranchRecord; picture: Picture | null } | null>(null);
  let spare: WorkerClient | undefined;
  /** The simulator records one run at a time. */
  let queue = Promise.resolve();
  let wanted: Picture | null = null;

  async function recordRun(selected: Picture): Promise<void> {
    // A fast drag skips the runs that it has already left.
    const prepared = wanted === selected ? await link() : null;
    if (prepared === null || wanted !== selected) return;

    const run = new BranchingRun((spare ??= spareCore()));
    const { cursor, record } = await run.open({ prepared, from: Infinity });

    // A sweep continues its runs until every timeout has passed, which would squeeze a chart.
    const drawing = screen?.drawing;
    const end =
      drawing?.is === "chart" ? record.timeMap(false).positionAt(drawing.length_us) : Infinity;
    const position = Math.min(cursor.position, end);
    recorded = { record, picture: pictureAt(record, { ...cursor, position }, STILL) };
  }

  $effect(() => {
    if (!screen?.drawing) return;
    const selected = variant;
    wanted = selected;
    // The sweep reports a failed simulator, and works without the drawing.
    queue = queue.then(() => recordRun(selected)).catch(() => void (recorded = null));
  });

  onMount(() => () => {
    wanted = null;
    spare?.close();
  });
</script>

<DrawingFrame {screen} picture={recorded?.picture ?? null} record={recorded?.record} isOnlyBeside>
  {@render children()}
</DrawingFrame>
