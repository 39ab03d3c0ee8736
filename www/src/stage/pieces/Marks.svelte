<!-- Renders marks as SVG elements. -->
<script lang="ts">
  import type { Mark } from "./marks";
  import { render, type Rendered } from "./render-svg";

  let { marks }: { marks: Mark[] } = $props();

  let rendered: Rendered[] = [];

  function draw(group: Element): void {
    rendered = render(group, marks, rendered);
  }
</script>

<g {@attach draw}></g>

<style>
  /* Widths are computed without the spacing that browsers add around Han characters. */
  g {
    text-autospace: no-autospace;
  }

  :global([data-motion]) g :global([data-eased]) {
    transition: fill 300ms;
  }
</style>
