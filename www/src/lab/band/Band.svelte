<!-- The band under the stage: the aligned logs, and the evidence for the step. It fills its parent. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { Host } from "../../engine/types";
  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { IconName } from "../../ui/icons";
  import { measure, UNMEASURED } from "../../ui/measure";
  import { followCards } from "./band-content.svelte";
  import BandCalls from "./BandCalls.svelte";
  import BandLogs from "./BandLogs.svelte";
  import { visiblePart } from "./evidence";
  import EvidenceCard from "./EvidenceCard.svelte";
  import { arrangePanes, type Pane } from "./panes";
  import { LOW_HEIGHT } from "./size";
  import { asksForCalls, type Spotlight } from "./spotlight";

  type Props = {
    lab: LabView;
    viewpoint?: Host | null;
    spotlight?: Spotlight | null;
    /** False beside a view that shows the logs itself. */
    hasLogs?: boolean;
    /** Enlarges the band, for a projector. */
    zoom?: number;
    /** The causes of the run's ending, which are its evidence. */
    causes?: Snippet | undefined;
    onentry?: (() => void) | undefined;
  };
  let {
    lab,
    viewpoint = null,
    spotlight = null,
    hasLogs = true,
    zoom = 1,
    causes,
    onentry,
  }: Props = $props();

  const ICONS: Record<Pane, IconName> = {
    logs: "list",
    tally: "check",
    comparison: "compare",
    deadline: "clock",
    rule: "book",
    causes: "help",
    calls: "bell",
  };

  let size = $state.raw(UNMEASURED);
  let chosen = $state<Pane | null>(null);

  const isLow = $derived(size.height / zoom <= LOW_HEIGHT + 1);
  const isPaxos = $derived(lab.stepPicture?.servers[0]?.paxos !== undefined);
  const showsLogs = $derived(hasLogs && !isLow && !isPaxos);
  const cards = followCards(() => ({
    lab,
    viewpoint,
    needsCard: !showsLogs,
    chosen: spotlight?.evidence ?? null,
  }));
  const offered = $derived(
    [
      ...cards.current.slice(0, causes ? 1 : 2).map(({ kind }) => kind),
      ...(causes ? ["causes"] : []),
    ].join(),
  );
  const { places, choices } = $derived.by(() => {
    const evidence = offered.split(",").filter(Boolean) as Pane[];
    const space = { width: size.width / zoom, height: size.height / zoom };
    const namesEntries = Boolean(spotlight?.zxids.length);
    if (asksForCalls(spotlight) && !viewpoint)
      return arrangePanes(["calls"], showsLogs && namesEntries, chosen, space, namesEntries);
    return arrangePanes(evidence, showsLogs, chosen, space, namesEntries);
  });
  const units = (count: number): string => `calc(${count} * var(--unit))`;
</script>

<section
  aria-label={t("band.label")}
  data-band
  style:--unit="{zoom / 16}rem"
  {@attach measure((measured) => (size = measured))}
>
  {#each size.width > 0 ? places : [] as { pane, box, isDivided } (pane)}
    {@const card = cards.current.find(({ kind }) => kind === pane)}
    <div
      class="pane"
      class:divided={isDivided}
      data-pane={pane}
      style:left={units(box.x)}
      style:top={units(box.y)}
      style:width={units(box.width)}
      style:height={units(box.height)}
    >
      {#if card}
        <EvidenceCard {lab} {card} {viewpoint} space={box} />
      {:else if pane === "calls" && spotlight}
        <BandCalls {lab} {spotlight} />
      {:else if pane === "causes"}
        {@render causes?.()}
      {:else if lab.stepPicture && !isLow && !isPaxos}
        <BandLogs
          {lab}
          picture={visiblePart(lab.stepPicture, viewpoint)}
          space={box}
          subject={spotlight}
          {onentry}
        />
      {/if}
    </div>
  {/each}
  {#if choices.length > 0 && !isLow}
    <div class="choices">
      {#each choices as pane (pane)}
        <button
          class="button quiet icon"
          aria-label={t(`band.show.${pane}`)}
          title={t(`band.show.${pane}`)}
          aria-pressed={places.some((place) => place.pane === pane)}
          onclick={() => (chosen = pane)}
        >
          <Icon name={ICONS[pane]} size={16} />
        </button>
      {/each}
    </div>
  {/if}
</section>

<style>
  section {
    position: relative;
    width: 100%;
    height: 100%;
    background: var(--surface);
    font-size: calc(13 * var(--unit));
    font-variant-numeric: normal;
    text-rendering: geometricPrecision;
    contain: strict;
  }

  .pane {
    position: absolute;
    display: flex;
    flex-direction: column;
    contain: size layout;
  }

  .divided::before {
    position: absolute;
    inset: 0.25rem auto 0.25rem -0.75rem;
    border-left: 1px solid var(--hair);
    content: "";
  }

  .choices {
    position: absolute;
    right: 0.125rem;
    bottom: 0.375rem;
    display: grid;
    gap: 0.125rem;
  }
</style>
