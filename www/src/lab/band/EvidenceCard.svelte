<!-- One piece of evidence: a tally, a comparison or the deadlines, and the rule that it decides. -->
<script lang="ts">
  import type { Host } from "../../engine/types";
  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { describeComparison, describeCount } from "../../stage/ensemble/panels/content";
  import { comparisonPanel, tallySlots } from "../../stage/ensemble/panels/draw";
  import type { Size } from "../../stage/pieces/marks";
  import CodeText from "../../ui/CodeText.svelte";
  import Lines from "../rules/Lines.svelte";
  import Deadlines from "./Deadlines.svelte";
  import { type Card, visiblePart } from "./evidence";
  import Figure from "./Figure.svelte";
  import { HEADING_HEIGHT } from "./rows";

  type Props = { lab: LabView; card: Card; viewpoint: Host | null; space: Size };
  let { lab, card, viewpoint, space }: Props = $props();

  const FIGURE_WIDTH = 420;
  const DEADLINES_HEIGHT = 72;
  const COMPARISON = { width: 300, height: 60 };
  /** In a narrower card, the rule's lines wrap and take the room of its name. */
  const NAMED_RULE_WIDTH = 340;

  /** A lower card has room for either a figure or a few lines. */
  const FULL_HEIGHT = 130;
  const LOW_ROWS = 2;
  /** From this width, no line of pseudo-code wraps. */
  const UNWRAPPED_WIDTH = 600;

  const { width, height } = $derived(space);
  const { title, note, tally, comparison, ruleTitle, rule } = $derived(card);
  const isLow = $derived(height < FULL_HEIGHT);
  const rows = $derived.by(() => {
    if (isLow) return card.rows.filter(({ current }) => current).slice(-LOW_ROWS);
    return (width >= UNWRAPPED_WIDTH && card.surroundings) || card.rows;
  });
  const figureWidth = $derived(Math.min(width, FIGURE_WIDTH));
  const top = $derived(Math.min(...rows.map(({ depth }) => depth)));
</script>

<h2 class="ellipsis" title="{title} {note}">{title} <span class="muted">{note}</span></h2>
{#if tally}
  <Figure piece={tallySlots(tally, figureWidth)} text={describeCount(tally)} />
{:else if comparison}
  <Figure
    piece={comparisonPanel(comparison, { ...COMPARISON, width: Math.min(width, COMPARISON.width) })}
    text={describeComparison(comparison)}
  />
{:else if card.kind === "deadline" && lab.picture}
  <Deadlines
    picture={visiblePart(lab.picture, viewpoint)}
    isPlaying={lab.playing}
    height={isLow ? height - HEADING_HEIGHT : DEADLINES_HEIGHT}
    width={figureWidth}
  />
{/if}
<div class="rule" class:last={card.kind !== "rule"} hidden={isLow && card.kind !== "rule"}>
  {#if ruleTitle && width >= NAMED_RULE_WIDTH}<h3 class="ellipsis">
      {t("band.rule", { name: ruleTitle })}
    </h3>{/if}
  {#if rows.length > 0}
    <Lines rows={rows.map((row) => ({ ...row, depth: row.depth - top }))} notes={false} dense />
  {:else if rule}
    <p><CodeText text={rule} /></p>
  {/if}
</div>
<div class="clearance"></div>

<style>
  h2,
  h3 {
    flex: none;
    font-size: 1em;
    font-weight: 750;
    line-height: 1.4;
  }

  h2 {
    margin-bottom: 0.2em;
  }

  h2 span {
    margin-left: 0.25em;
    font-size: max(var(--t-12), 0.92em);
    font-weight: 500;
  }

  .rule {
    max-width: 48em;
  }

  /* The rule stays in place while the figure above it changes its height. */
  .last {
    margin-top: auto;
  }

  /* Keeps the rule off the board's edge, as far as the card has room. */
  .clearance {
    flex: 0 1 0.625em;
  }

  p {
    padding: 0.125em 0.5em;
    border-radius: var(--r-s);
    background: var(--spot);
    line-height: 1.25;
  }
</style>
