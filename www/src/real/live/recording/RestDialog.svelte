<!-- Lists what a recording holds after the point at which its replay has ended. -->
<script lang="ts">
  import type { RecordedEntry, RecordingRest } from "../../../engine/types";
  import { formatSeconds, isolate } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import Dialog from "../../../ui/Dialog.svelte";

  let { rest, onclose }: { rest: RecordingRest; onclose: () => void } = $props();

  let showsPackets = $state(false);

  const isShown = ({ what }: RecordedEntry): boolean => showsPackets || !("bytes" in what);

  function textOf({ server, what }: RecordedEntry): string {
    const host = `S${server}`;
    switch (what.is) {
      case "action":
        return t("recording.rest.action", { line: isolate(what.line) });
      case "request":
        return t("recording.rest.request", { host, text: isolate(what.text) });
      case "election":
      case "quorum": {
        const from = what.from === null ? t("recording.rest.unknown") : `S${what.from}`;
        return t(`recording.rest.${what.is}`, { host, from, count: what.bytes });
      }
      default:
        return t(`recording.rest.${what.is}`, { host });
    }
  }
</script>

{#snippet rows(entries: readonly RecordedEntry[])}
  {#each entries.filter(isShown) as entry (entry)}
    <li><span class="muted">{formatSeconds(entry.at_us)}</span>{textOf(entry)}</li>
  {/each}
{/snippet}

<Dialog title={t("recording.rest.title")} {onclose}>
  <p>{t("recording.rest.about")}</p>
  <label><input type="checkbox" bind:checked={showsPackets} /> {t("recording.rest.packets")}</label>
  <ol class="plain-list">
    {@render rows(rest.first)}
    {#if rest.omitted > 0}
      <li class="muted">{t("recording.rest.omitted", { count: rest.omitted })}</li>
    {/if}
    {@render rows(rest.last)}
  </ol>
</Dialog>

<style>
  li {
    display: flex;
    gap: 0.75rem;
    font-size: var(--t-14);
    overflow-wrap: anywhere;
  }

  span {
    flex: none;
    min-width: 4.5rem;
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
</style>
