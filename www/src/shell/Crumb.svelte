<!-- From which branches the present one came: each leads back to it. Nothing as long as there is only one. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi, Lane } from "../model/api";
  import Icon from "./Icon.svelte";
  import { laneName } from "./lane-name";

  let { lab }: { lab: LabApi } = $props();
  /** More than so many are shown as the first and the last ones. */
  const SHOWN = 3;

  const path = $derived.by((): Lane[] => {
    const found: Lane[] = [];
    let at = lab.lanes.find(({ current }) => current);
    while (at) {
      found.unshift(at);
      const parent: number | null = at.parent?.branch ?? null;
      at = lab.lanes.find(({ id }) => id === parent);
    }
    return found;
  });
  const shown = $derived(path.length > SHOWN ? [...path.slice(0, 1), ...path.slice(1 - SHOWN)] : path);
  const servers = $derived(lab.picture?.servers ?? []);
</script>

{#if lab.lanes.length > 1}
  <nav class="crumb" aria-label={t("lane.path")}>
    <ol>
      {#each shown as lane, i (lane.id)}
        {@const name = laneName(lane, servers)}
        <li>
          {#if i > 0}<span class="next" aria-hidden="true">{path.length > shown.length && i === 1 ? "› … ›" : "›"}</span>{/if}
          {#if lane.current}
            <span class="here" aria-current="true" title={name}><Icon name="branch" size={16} /><span class="name">{name}</span></span>
          {:else}
            <button class="to" title={name} onclick={() => void lab.switchBranch(lane.id)}><span class="name">{name}</span></button>
          {/if}
        </li>
      {/each}
    </ol>
  </nav>
  {#await import("./Rename.svelte") then { default: Rename }}<Rename {lab} />{/await}
{/if}

<style>
  .crumb {
    min-width: 0;
  }

  ol {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    margin: 0;
    padding: 0;
    list-style: none;
  }

  li {
    display: flex;
    flex: 0 1 auto;
    align-items: center;
    gap: 6px;
    min-width: 0;
  }

  /* The present one keeps its words the longest. */
  li:not(:last-child) {
    flex-shrink: 3;
  }

  .next {
    color: var(--muted);
    white-space: nowrap;
  }

  .name {
    max-width: 15rem;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .to {
    display: flex;
    min-width: 28px;
    min-height: 32px;
    align-items: center;
    padding: 0 6px;
    border: 0;
    border-radius: var(--r-s);
    background: none;
    color: var(--muted);
    font-size: var(--t-14);
    font-weight: 600;
    cursor: pointer;
  }

  .to:hover {
    background: var(--raised);
    color: var(--text);
  }

  .here {
    display: flex;
    min-width: 0;
    align-items: center;
    gap: 7px;
    min-height: 34px;
    padding: 0 12px;
    border: 1.5px solid var(--hair);
    border-radius: var(--r-s);
    font-size: var(--t-14);
    font-weight: 700;
  }

  .here :global(svg) {
    flex: none;
  }

  /* Half a name says nothing: where they do not fit, the lanes tell the way. */
  @media (width < 80em) {
    li:not(:last-child),
    .next {
      display: none;
    }
  }

  /* And the branch as well. */
  @media (width < 60em) {
    .crumb {
      display: none;
    }
  }
</style>
