<!-- One sweep without its switches: a picture and a track to drag. It fills its parent, and reads
  `lab` and `topic` once. -->
<script lang="ts">
  import { onMount, type Snippet, untrack } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import type { Picture } from "../../engine/model/picture/picture";
  import { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { Topic } from "../../engine/model/reruns/what-if.svelte";
  import { t } from "../../i18n/t.svelte";
  import type { StagePart } from "../../stage/ensemble/detail-levels";
  import Stage from "../../stage/ensemble/Stage.svelte";
  import Icon from "../../ui/Icon.svelte";
  import OutcomeTrack from "./OutcomeTrack.svelte";
  import { sceneOf } from "./wording";

  type Props = {
    lab: LabWith<"queries">;
    topic: Topic;
    hidden?: readonly StagePart[] | undefined;
    /** Draws the selected run, instead of the plain stage. It can also ask for the run's link. */
    stage?: Snippet<[Picture, () => Promise<string | null>]> | undefined;
    /** Adds "Watch this run", and gets the link of the selected run. */
    onlink?: ((link: string) => void) | undefined;
  };
  let { lab, topic, hidden = [], stage, onlink }: Props = $props();

  const sweep = untrack(() => new Sweep(lab, { isTrack: true }));
  const scene = untrack(() => sceneOf(lab));
  /** A value's picture is the end of its run, where the remaining messages change no outcome. */
  const picture = $derived(
    sweep.picture && sweep.result?.unit ? { ...sweep.picture, flights: [] } : sweep.picture,
  );

  /** The search for an edge adds values, which would move the track under the reader's pointer. */
  const isSearching = $derived(
    Boolean(sweep.result?.unit) && sweep.status !== "done" && !sweep.result?.has_start_times,
  );

  onMount(() => {
    void sweep.open(topic);
    return () => sweep.stop();
  });

  async function watch(): Promise<void> {
    const link = await lab.queries.variantLink(sweep.selected);
    if (link !== null) onlink?.(link);
  }
</script>

<div class="sweep flex-column" data-sweep={sweep.status}>
  {#if sweep.error !== null}
    <p class="text-danger" role="alert">{t("whatIf.failed", { error: sweep.error })}</p>
  {:else if sweep.result && !isSearching}
    <div class="picture">
      <div class="cover flex-column">
        {#if picture && stage}
          {@render stage(picture, () => lab.queries.variantLink(sweep.selected))}
        {:else if picture}
          <Stage
            {picture}
            selection={null}
            onselect={() => false}
            reduced
            path={lab.shownPath}
            bugs={lab.bugs}
            {hidden}
          />
        {/if}
      </div>
    </div>
    <OutcomeTrack {sweep} result={sweep.result} {scene} isAnimated={!lab.reducedMotion}>
      {#if onlink}
        <button class="button quiet" disabled={!sweep.hasPoints} onclick={watch}>
          <Icon name="play" size={12} />{t("whatIf.watch")}
        </button>
      {/if}
    </OutcomeTrack>
  {:else if sweep.status === "done"}
    <p role="status">{t(topic.value ? "whatIf.values.none" : "whatIf.moments.none")}</p>
  {:else}
    <p class="muted" role="status">{t("whatIf.preparing")}</p>
  {/if}
</div>

<style>
  .sweep {
    flex: 1;
    min-width: 0;
    overflow: hidden auto;
  }

  .picture {
    position: relative;
    flex: 1;
    min-height: 10rem;
  }

  p {
    max-width: 32rem;
    margin: auto;
    padding: 1rem;
    text-align: center;
  }
</style>
