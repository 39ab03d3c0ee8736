<!-- The pages of the Lab section: three tabs, and links to the other lists. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { type Page, SECTIONS } from "./navigation";

  let { page }: { page: Page | undefined } = $props();
</script>

{#snippet links(names: (keyof typeof SECTIONS.lab)[])}
  {#each names as name (name)}
    <a href={SECTIONS.lab[name]} aria-current={name === page ? "page" : undefined}>
      {t(`nav.${name}`)}
    </a>
  {/each}
{/snippet}

<nav class="flex-row" aria-label={t("header.lab")}>
  <div class="segment">{@render links(["scenarios", "lab", "bugs"])}</div>
  <div class="flex-row more">{@render links(["examples", "allScenarios", "legend"])}</div>
</nav>

<style>
  nav {
    justify-content: space-between;
    gap: 0.25rem 1rem;
    width: min(100%, 110rem);
    margin-inline: auto;
    padding: 0.75rem clamp(0.875rem, 3vw, 2rem) 0;
  }

  a {
    display: grid;
    place-items: center;
    min-height: 2.125rem;
    font-size: 0.9375rem;
    text-underline-offset: 3px;
  }

  .segment a {
    flex: auto;
    padding-inline: 0.875rem;
    border-radius: 0.5rem;
    color: var(--muted);
    font-weight: 600;
    text-decoration: none;
  }

  .segment a:hover,
  div a[aria-current] {
    color: var(--text);
    text-decoration: none;
  }

  .segment [aria-current] {
    background: var(--surface);
    box-shadow: 0 1px 0 var(--line);
  }

  .more {
    gap: 0 1rem;
  }

  @media (width < 45em) {
    div {
      justify-content: space-between;
      width: 100%;
    }

    a {
      min-height: 2.375rem;
      font-size: var(--t-14);
    }

    .segment a {
      padding-inline: 0.375rem;
    }

    .more {
      column-gap: 0.5rem;
    }

    .more a {
      font-size: var(--t-13);
    }
  }
</style>
