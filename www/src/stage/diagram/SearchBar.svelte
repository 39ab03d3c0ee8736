<!-- Searches the diagram's events, and filters them by category and host. -->
<script lang="ts">
  import { hostName } from "../../engine/model/hosts";
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import Icon from "../../ui/Icon.svelte";
  import { isComposing } from "../../ui/input-method";
  import { hostsOf } from "./layout";
  import type { EventSearch } from "./event-search.svelte";

  type Props = {
    lab: LabView;
    search: EventSearch;
    /** The index of the selected event, or of the event at the cursor. */
    current: number;
    ongo: (index: number) => void;
  };
  let { lab, search, current, ongo }: Props = $props();

  const categories = $derived(
    new Set(
      (lab.recording?.record.lives ?? [])
        .filter(({ flight }) => lab.showHeartbeats || !flight.quiet)
        .map(({ flight }) => flight.family),
    ),
  );
  const hosts = $derived(lab.recording ? hostsOf(lab.recording.record) : []);
  const total = $derived(search.matches.length);
  let input = $state.raw<HTMLInputElement>();

  export function focus(): void {
    input?.focus();
  }

  function go(direction: 1 | -1): void {
    const index = search.next(current, direction);
    if (index !== null) ongo(index);
  }
</script>

<div class="search flex-row" role="search" aria-label={t("diagram.search")} data-export="skip">
  <input
    class="input"
    type="search"
    placeholder={t("diagram.search.placeholder")}
    aria-label={t("diagram.search.placeholder")}
    bind:this={input}
    bind:value={search.query}
    onkeydown={(event) => {
      if (event.key === "Enter" && !isComposing(event)) go(event.shiftKey ? -1 : 1);
    }}
  />
  {#if search.query.trim() !== ""}
    <span role="status">
      {total === 0
        ? t("diagram.search.none")
        : t("diagram.search.count", { rank: search.matches.indexOf(current) + 1 || "–", total })}
    </span>
    {#if total > 0}
      <button
        class="button quiet icon"
        aria-label={t("diagram.search.previous")}
        onclick={() => go(-1)}
      >
        <Icon name="back" size={16} />
      </button>
      <button class="button quiet icon" aria-label={t("diagram.search.next")} onclick={() => go(1)}>
        <Icon name="forward" size={16} />
      </button>
    {/if}
  {/if}
  <select class="input" aria-label={t("diagram.category")} bind:value={search.category}>
    <option value="all">{t("diagram.category.all")}</option>
    {#each categories as category (category)}
      <option value={category}>{t(`diagram.category.${category}`)}</option>
    {/each}
  </select>
  <select class="input" aria-label={t("diagram.hosts")} bind:value={search.hosts}>
    <option value="all">{t("diagram.hosts.all")}</option>
    {#each ["only", "not"] as const as filter (filter)}
      {#each hosts as host (host)}
        <option value="{filter} {host}">
          {t(`diagram.hosts.${filter}`, { host: hostName(host, lab.picture) })}
        </option>
      {/each}
    {/each}
  </select>
</div>

<style>
  .search {
    flex: none;
    gap: 0.25rem 0.375rem;
    padding: 0 0.875rem 0.5rem;
  }

  .search input {
    flex: 1 1 12rem;
    width: auto;
  }

  .search select {
    width: auto;
  }

  span {
    color: var(--muted);
    font-size: 0.8125rem;
    white-space: nowrap;
  }
</style>
