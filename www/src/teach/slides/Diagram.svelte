<!-- A sequence diagram, or the logs of several servers. Figure.svelte adds the caption. -->
<script lang="ts">
  import { tOptional } from "../../i18n/t.svelte";
  import { type DiagramName, diagramOf } from "./figures";

  let { name }: { name: DiagramName } = $props();

  const WIDTH = 640;
  const LANE_START = 88;
  const LANE_GAP = 44;
  const ENTRY_WIDTH = 62;

  const tip = $props.id();
  const diagram = $derived(diagramOf(name));
  /** Two lanes have their labels outside, at each arrow's start. */
  const isPair = $derived(diagram.lanes.length === 2);
  const margin = $derived(isPair ? 28 : 18);

  const y = (lane: number): number => margin + lane * LANE_GAP;

  /** A label stands beside a steep arrow, and otherwise on the side that the arrow leaves free. */
  function labelOffset(duration: number, isDownward: boolean): number {
    if (duration < LANE_GAP) return 5;
    return isDownward ? -2 : 16;
  }

  function translate(word: string): string {
    return tOptional(`figure.${word}`) ?? word;
  }
</script>

<svg
  viewBox="0 0 {WIDTH} {y(diagram.lanes.length - 1) + margin}"
  fill="currentColor"
  font-size="15"
>
  {#each diagram.lanes as lane, index (index)}
    <text y={y(index) + 5} font-weight="650">{translate(lane)}</text>
  {/each}
  {#if "logs" in diagram}
    {#each diagram.logs as { zxids, note, change }, lane (lane)}
      {#each zxids as zxid, index (zxid)}
        {const changed = $derived(index === zxids.length - 1 && change)}
        <g transform="translate({LANE_START + index * ENTRY_WIDTH} {y(lane)})">
          <rect
            x="-27"
            y="-15"
            width="54"
            height="30"
            rx="5"
            fill="none"
            stroke="currentColor"
            stroke-dasharray={changed === "added" ? "4 3" : undefined}
          />
          <text y="5" text-anchor="middle">{zxid}</text>
          {#if changed === "removed"}<path d="M-30 15 30-15" stroke="currentColor" />{/if}
        </g>
      {/each}
      <text x={LANE_START + 5 * ENTRY_WIDTH} y={y(lane) + 5}>{translate(note)}</text>
    {/each}
  {:else}
    <marker
      id={tip}
      viewBox="0 0 8 8"
      refX="8"
      refY="4"
      markerWidth="6"
      markerHeight="6"
      orient="auto"
    >
      <path d="M0 0 8 4 0 8z" />
    </marker>
    {#each diagram.lanes.keys() as lane (lane)}
      <path d="M{LANE_START} {y(lane)}H{WIDTH}" stroke="currentColor" opacity="0.3" />
    {/each}
    {#each diagram.arrows as [sent, from, arrives, to, label], index (index)}
      <path
        d="M{sent} {y(from)} {arrives} {y(to)}"
        stroke="currentColor"
        stroke-width="1.4"
        marker-end="url(#{tip})"
      />
      {#if isPair}
        <text x={sent} y={y(from) + (from < to ? -10 : 23)} text-anchor="middle">{label}</text>
      {:else}
        <text
          x={(sent + arrives) / 2 + 10}
          y={y((from + to) / 2) + labelOffset(arrives - sent, from < to)}
        >
          {translate(label)}
        </text>
      {/if}
    {/each}
    {#each diagram.fsyncs ?? [] as [x, lane], index (index)}
      <rect x={x - 5} y={y(lane) - 5} width="10" height="10" />
    {/each}
  {/if}
</svg>
