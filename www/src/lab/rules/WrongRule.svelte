<!--
  The wrong lines of an injected bug beside the correct ones. Its only prop is `bug`, an id such as
  `M32`. It shows nothing for a bug without wrong lines: see `wrong` in bug-lines.ts.
-->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { changeOf } from "./bug-lines";
  import Lines from "./Lines.svelte";
  import { listingOf } from "./listings";
  import { excerpt, type Row, rowsOf } from "./rows";
  import Sources from "./Sources.svelte";

  let { bug }: { bug: string } = $props();

  const lines = $derived(changeOf(bug)?.wrong ?? []);
  const name = $derived(lines[0] && listingOf(lines[0]));

  const changed = (rows: Row[]): Row[] => excerpt(rows, ({ id }) => lines.includes(id));
</script>

{#if name}
  <div data-wrong-rule={bug}>
    <div class="pair">
      <div>
        <b class="text-danger">{t("rules.wrong")}</b>
        <Lines rows={changed(rowsOf(name, [], [bug]))} notes={false} />
      </div>
      <div>
        <b class="text-ok">{t("rules.right")}</b>
        <Lines rows={changed(rowsOf(name))} notes={false} />
      </div>
    </div>
    <Sources {name} />
  </div>
{/if}

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: 0.5rem 1rem;
    font-size: var(--t-14);
    text-align: start;
  }
</style>
