<!-- Chooses which scenarios are listed. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { type GalleryFilter, SECTIONS } from "../../ui/navigation";

  type Props = {
    current: GalleryFilter;
    /** Makes the filters buttons instead of links to the gallery. */
    onchoose?: (filter: GalleryFilter) => void;
  };
  let { current, onchoose }: Props = $props();

  const FILTERS = Object.keys(SECTIONS.scenarios) as GalleryFilter[];

  /** In the gallery, the list of all scenarios is a link below the cards. */
  const shown = $derived(
    FILTERS.filter((name) => name !== "allScenarios" || name === current || onchoose),
  );
</script>

<div class="segment" role="group" aria-label={t("gallery.filters")}>
  {#each shown as name (name)}
    {#if onchoose}
      <button type="button" aria-pressed={name === current} onclick={() => onchoose(name)}>
        {t(`nav.${name}`)}
      </button>
    {:else}
      <a href={SECTIONS.scenarios[name]} aria-current={name === current ? "page" : undefined}>
        {t(`nav.${name}`)}
      </a>
    {/if}
  {/each}
</div>

<style>
  .segment > * {
    display: grid;
    flex: auto;
    place-items: center;
    min-height: 2.25rem;
    padding-inline: clamp(0.375rem, 1.5vw, 0.875rem);
    border-radius: 0.5rem;
    font-size: var(--t-14);
    font-weight: 600;
    line-height: 1.2;
    text-align: center;
    white-space: normal;
  }

  a {
    color: var(--muted);
    text-decoration: none;
  }

  a:is(:hover, [aria-current]) {
    color: var(--text);
  }

  a[aria-current] {
    background: var(--surface);
    box-shadow: 0 1px 0 var(--line);
  }
</style>
