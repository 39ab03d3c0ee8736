<!-- Renders marks as SVG elements. -->
<script lang="ts">
  import { cssInk, fix, isGroup, isText, transformOf, type Mark } from "./marks";

  let { marks }: { marks: Mark[] } = $props();
</script>

{#snippet list(marks: Mark[])}
  {#each marks as mark, index (index)}
    {#if isText(mark)}
      <text
        class={mark.mono ? "mono" : undefined}
        x={fix(mark.x)}
        y={fix(mark.y)}
        font-size={fix(mark.size)}
        font-weight={mark.weight}
        text-anchor={mark.anchor}
        fill={cssInk(mark.fill)}
      >
        {mark.text}
      </text>
    {:else if isGroup(mark)}
      <g
        transform={transformOf(mark)}
        opacity={mark.alpha}
        data-topic={mark.topic?.name}
        data-spoiler={mark.spoiler ? "" : undefined}
      >
        {@render list(mark.marks)}
      </g>
    {:else}
      <path
        d={mark.d}
        transform={transformOf(mark)}
        fill={cssInk(mark.fill)}
        fill-opacity={mark.fillAlpha}
        stroke={mark.stroke && cssInk(mark.stroke)}
        stroke-opacity={mark.strokeAlpha}
        stroke-width={mark.width}
        stroke-dasharray={mark.dash}
        stroke-linecap={mark.cap}
        stroke-linejoin={mark.join}
      />
    {/if}
  {/each}
{/snippet}

{@render list(marks)}

<style>
  /* Widths are computed without the spacing that browsers add around Han characters. */
  text {
    text-autospace: no-autospace;
  }

  .mono {
    font-family: var(--mono);
    font-variant-ligatures: none;
  }
</style>
