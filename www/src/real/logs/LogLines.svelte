<!-- The lines with their meanings. The list has one tab stop, and the arrow keys move in it. -->
<script lang="ts">
  import { tick } from "svelte";

  import { formatZxid, formatZxidHex } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import { moveFocus } from "./arrow-keys";
  import { reveal } from "./reveal";
  import { logs, PAGE_ROWS } from "./state.svelte";
  import type { Row, Summary } from "./types";
  import { placeOf, sentence } from "./wording";

  let { summary, onclose }: { summary: Summary; onclose: () => void } = $props();

  const FILTERS = ["evidence", "explained", "all"] as const;
  const VOTE_FIELD =
    /(n\.(?:sid|leader|peerEpoch|zxid):\w+|\b\w+ \(n\.(?:sid|leader|peerEpoch|zxid)\))/i;

  const { filter, from, rows } = $derived(logs.list);
  const total = $derived({ evidence: 0, explained: summary.explained, all: summary.lines }[filter]);
  const positions = $derived(rows.flatMap(({ position }) => position ?? []));
  const selected = $derived(logs.moment?.row.position ?? -1);
  const tabStop = $derived(positions.includes(selected) ? selected : positions[0]);
  const page = $derived(`${filter} ${from}`);

  let list = $state<HTMLElement>();

  export async function focus(): Promise<void> {
    await tick();
    list?.querySelector<HTMLElement>("button[tabindex='0']")?.focus();
  }
</script>

{#snippet details(row: Row)}
  <code>
    {#each row.text.split(VOTE_FIELD) as part, index (index)}
      {#if index % 2}
        <mark>
          {part}
        </mark>
      {:else}
        {part}
      {/if}
    {/each}
  </code>
  <p>
    {#if row.vote}
      {const { leader, peer_epoch, zxid } = $derived(row.vote)}
      {t(row.caption?.key === "reader.line.report" ? "reader.fields.report" : "reader.fields", {
        server: `S${leader}`,
        epoch: String(peer_epoch),
        hex: formatZxidHex(zxid),
        zxid: formatZxid(zxid),
      })}
      <a href="#/learn/glossary/notification">{t("reader.fields.link")}</a> ·
    {/if}
    {placeOf(row, logs.files)}
  </p>
{/snippet}

<section class="reader-card reader-lines" aria-label={t("reader.lines")}>
  <div class="reader-bar">
    <h2>{t("reader.lines")}</h2>
    <div class="segment">
      {#each FILTERS.slice(logs.evidence.length > 0 ? 0 : 1) as name (name)}
        <button aria-pressed={name === filter} onclick={() => logs.show(name)}>
          {t(`reader.show.${name}`)}
        </button>
      {/each}
    </div>
    {#if logs.subject}
      <button class="button quiet" onclick={onclose}>{t("reader.lines.close")}</button>
    {/if}
  </div>
  {#key page}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ol
      bind:this={list}
      class="plain-list reader-scroll"
      tabindex={tabStop === undefined ? 0 : undefined}
    >
      {#each rows as row (`${row.index} ${row.position}`)}
        {const { position, caption } = $derived(row)}
        {const isSelected = $derived(position === selected)}
        <li
          aria-current={isSelected || undefined}
          class={{ "reader-cited": logs.evidence.includes(position ?? -1) }}
          {@attach isSelected && reveal}
        >
          {#if filter === "all" && (row.number === 1 || row === rows[0])}
            <p>
              <b>{placeOf(row, logs.files)}</b>
            </p>
          {/if}
          {#if position !== null && caption}
            <button
              class="plain-button"
              tabindex={position === tabStop ? 0 : -1}
              onclick={() => logs.select(position)}
              onkeydown={(event) => moveFocus(event, list)?.click()}
            >
              {#if row.time}<small class="muted">{row.time}</small>{/if}
              {sentence(caption)}
              {#if !isSelected}<code>{row.message}</code>{/if}
            </button>
            {#if isSelected}{@render details(row)}{/if}
          {:else}
            <code>{row.text}</code>
          {/if}
        </li>
      {/each}
    </ol>
  {/key}
  {#if total > PAGE_ROWS}
    <div class="reader-bar">
      <p class="muted">{from + 1}–{from + rows.length} / {total}</p>
      <button class="button" disabled={from === 0} onclick={() => logs.show(filter, from - 1)}>
        {t("reader.earlier")}
      </button>
      <button
        class="button"
        disabled={from + PAGE_ROWS >= total}
        onclick={() => logs.show(filter, from + PAGE_ROWS)}
      >
        {t("reader.later")}
      </button>
    </div>
  {/if}
</section>
