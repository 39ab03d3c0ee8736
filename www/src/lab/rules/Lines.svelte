<!-- The rows of a listing, with their marks and values. -->
<script lang="ts">
  import { t, tOptional } from "../../i18n/t.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { LineId } from "./listings";
  import type { Row } from "./rows";

  type Props = {
    rows: readonly Row[];
    /** The line of a learner's wrong answer. */
    picked?: LineId | undefined;
    /** Whether to add the ids of bugs, and the notes on differences from ZooKeeper. */
    notes?: boolean;
    /** For the band: omits the line numbers, saves height, and also checks the current line once it has run. */
    dense?: boolean;
  };
  let { rows, picked, notes = true, dense = false }: Props = $props();

  /** A step can receive many ACKs. */
  const VALUES_MAX = 4;

  const message = (key: `${"rule" | "wrong"}.${string}`): string => tOptional(key) ?? "";
  const noteOf = ({ id, bug }: Row): string => (notes && !bug ? message(`rule.${id}.note`) : "");
  const noted = $derived(rows.filter(noteOf));
</script>

<ol class={["plain-list", { dense }]}>
  {#each rows as row (row.id)}
    {const { id, mark, current, bug, wrong, count } = $derived(row)}
    <li
      data-line={id}
      data-mark={mark}
      data-bug={bug}
      aria-current={current ? "step" : undefined}
      style:--depth={row.depth}
    >
      {#if !dense}<small class="muted">{row.number}</small>{/if}
      <span>
        {#if mark === "false"}
          <Icon name="close" size={12} />
        {:else if current && !(dense && mark)}
          <Icon name="play" size={12} />
        {:else if mark === "ran"}
          <Icon name="check" size={12} />
        {:else if bug}
          <Icon name="bug" size={14} />
        {/if}
        {#if mark}<span class="visually-hidden">{t(`rules.mark.${mark}`)}</span>{/if}
      </span>
      <div>
        {#if bug && notes}<b class="text-danger">{bug}</b>{/if}
        <svelte:element this={bug && !wrong ? "s" : "span"}>
          <CodeText text={wrong ? message(`wrong.${bug}.${id}`) : t(`rule.${id}`)} />
        </svelte:element>{#if noteOf(row)}&nbsp;†{/if}
        {#each row.values.slice(-VALUES_MAX) as value (value)}<em>{value}</em>{/each}
        {#if count}<em>{t("rules.count", count)}</em>{/if}
        {#if id === picked}<b class="chip text-danger">{t("rules.picked")}</b>{/if}
      </div>
    </li>
  {/each}
</ol>
{#each noted as row (row.id)}
  <p class="note muted">† {row.number} · <CodeText text={noteOf(row)} /></p>
{/each}

<style>
  li {
    display: grid;
    grid-template-columns: 1.25em 1em minmax(0, 1fr);
    align-items: center;
    gap: 0.25em;
    margin-block: 1px;
    padding: 0.125em 0.375em 0.125em 0.125em;
    border: 2px solid transparent;
    border-radius: var(--r-s);
    line-height: 1.35;
  }
  .dense li {
    grid-template-columns: 1em minmax(0, 1fr);
    padding-left: 0.375em;
    margin-block: 0;
    padding-block: 0;
    border-width: 1px;
    line-height: 1.25;
  }
  small,
  .note {
    font-size: max(var(--t-12), 0.8em);
  }
  small {
    text-align: end;
  }
  div {
    padding-left: calc(var(--depth) * 0.9em);
  }
  em,
  .chip {
    float: right;
    margin-left: 0.5em;
  }
  li :global(code),
  .note :global(code),
  em {
    font-size: max(var(--t-12), 0.92em);
  }
  em {
    color: var(--muted);
    font-style: normal;
    font-weight: 700;
  }
  [data-mark="ran"] {
    font-weight: 600;
  }
  [data-mark="skipped"] {
    background: var(--bg);
    color: var(--muted);
  }
  [data-bug] {
    background: var(--danger-bg);
  }
  [aria-current] {
    border-color: var(--text);
    background: var(--spot);
  }
  [aria-current] em {
    padding: 0 0.5em;
    border-radius: var(--r-s);
    background: var(--ink-btn);
    color: var(--ink-btn-text);
  }
  @media print {
    li {
      padding-block: 0;
      border: 0;
    }
  }
  @media (forced-colors: active) {
    li:not([aria-current]) {
      border: 0;
    }
  }
</style>
