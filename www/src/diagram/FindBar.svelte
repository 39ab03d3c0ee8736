<!-- Looks for words among the events, and shows only some of them. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { MessageCategory } from "../core/types";
  import type { LabApi } from "../model/api";
  import { called } from "../model/hosts";
  import Icon from "../shell/Icon.svelte";
  import type { Find, Hosts } from "./find.svelte";
  import { hostsOf } from "./places";

  let { lab, find, at, open, ongo }: {
    lab: LabApi;
    find: Find;
    /** The place of the chosen event, or of the present one. */
    at: number;
    /** Where there is little room it is hidden until it is asked for. */
    open: boolean;
    ongo: (index: number) => void;
  } = $props();

  const families = $derived([...new Set((lab.course?.record.lives ?? []).filter(({ flight }) => lab.showHeartbeats || !flight.quiet).map(({ flight }) => flight.family))]);
  const hosts = $derived(lab.course ? hostsOf(lab.course.record) : []);
  const name = (host: string): string => called(host, lab.picture?.servers ?? []);
  const rank = $derived(find.matches.length > 0 ? find.matches.indexOf(at) + 1 : 0);
  const go = (by: 1 | -1): void => {
    const to = find.next(at, by);
    if (to !== null) ongo(to);
  };
</script>

<search class="find" class:open>
  <input
    class="input" type="search" data-find placeholder={t("diagram.find")} aria-label={t("diagram.find")} bind:value={find.words}
    onkeydown={(event) => { if (event.key === "Enter" && !event.isComposing) go(event.shiftKey ? -1 : 1); }}
  />
  {#if find.words.trim() !== ""}
    <span class="count" role="status">{find.matches.length === 0 ? t("diagram.find.none") : t("diagram.find.count", { rank: rank || "–", all: find.matches.length })}</span>
    <button class="button" aria-label={t("diagram.find.last")} aria-disabled={find.matches.length === 0} onclick={() => go(-1)}><Icon name="back" size={14} /></button>
    <button class="button" aria-label={t("diagram.find.next")} aria-disabled={find.matches.length === 0} onclick={() => go(1)}><Icon name="forward" size={14} /></button>
  {/if}
  <select class="button" aria-label={t("diagram.family")} value={find.family} onchange={(event) => { find.family = event.currentTarget.value as MessageCategory | "all"; }}>
    <option value="all">{t("diagram.family.all")}</option>
    {#each families as family (family)}<option value={family}>{t(`diagram.family.${family}`)}</option>{/each}
  </select>
  <select class="button" aria-label={t("diagram.hosts")} value={find.hosts} onchange={(event) => { find.hosts = event.currentTarget.value as Hosts; }}>
    <option value="all">{t("diagram.hosts.all")}</option>
    {#each hosts as host (host)}<option value="only {host}">{t("diagram.hosts.only", { host: name(host) })}</option>{/each}
    {#each hosts as host (host)}<option value="not {host}">{t("diagram.hosts.not", { host: name(host) })}</option>{/each}
  </select>
</search>

<style>
  .find { display: flex; flex: 1; flex-wrap: wrap; align-items: center; gap: 4px 6px; min-width: min(20rem, 100%); }
  input { flex: 1; width: auto; min-width: 7rem; max-width: 18rem; min-height: 30px; font-size: var(--t-14); outline-offset: -1px; }
  .count { font-size: var(--t-12); color: var(--muted); white-space: nowrap; }
  .button { min-height: 30px; min-width: 30px; padding-inline: 8px; box-shadow: none; font-size: var(--t-12); }

  @media (width < 45em) {
    .find { order: 1; min-width: 100%; }
    .find:not(.open) { display: none; }
    select { flex: 1; min-width: 0; }
  }

  @media (pointer: coarse) {
    input, .button { min-height: 44px; }
    .button { min-width: 44px; }
  }
</style>
