<!-- A znode in the data view. It fills its parent. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { DIMMED } from "../dimming";
  import ZxidChip from "../pieces/ZxidChip.svelte";
  import { isPlainPicture } from "../plain-picture";
  import { clientName, ordinal } from "./labels";
  import type { ZnodeItem } from "./visible-subtree";
  import { hasSubtitle, previewOf } from "./scene";

  type Props = {
    item: ZnodeItem;
    compact: boolean;
    selected: boolean;
    /** True if the current step wrote or deleted the znode. */
    changed: boolean;
    named: boolean;
    dimmed: boolean;
    zxids: boolean;
    onclick: () => void;
  };
  let { item, compact, selected, changed, named, dimmed, zxids, onclick }: Props = $props();

  const isPlain = isPlainPicture();
  const { znode, owner, claim } = $derived(item);
  const preview = $derived(previewOf(item));
</script>

<svelte:element
  this={isPlain ? "div" : "button"}
  role={isPlain ? "group" : undefined}
  class={[
    "znode",
    {
      compact,
      changed,
      named,
      card: hasSubtitle(item),
      ephemeral: znode?.kind === "ephemeral",
      held: znode && claim?.held && !claim.lost,
      missing: !znode,
    },
  ]}
  style:opacity={dimmed ? DIMMED.entry : undefined}
  data-znode={item.path}
  title={item.path}
  aria-pressed={isPlain ? undefined : selected}
  {onclick}
>
  <span class="title">
    <bdi class={["name", { deleted: !znode && (owner || changed) }]}>{item.label}</bdi>
    {#if preview}<bdi class="data muted">{preview}</bdi>{/if}
    {#each item.badges as badge (badge)}<bdi class="badge">{badge}</bdi>{/each}
  </span>
  {#if !znode}
    <span class="subtitle">
      {#if owner?.expired_unaware}
        {t("data.deletedWith", { client: clientName(owner) })}
      {:else}
        {t(changed || owner ? "data.deleted" : "data.absent")}
      {/if}
    </span>
  {:else if hasSubtitle(item)}
    <span class="subtitle">
      <span class="kind">{t(`data.kind.${znode.kind}`)}</span>
      {#if zxids}czxid <ZxidChip zxid={znode.czxid} />{/if}
    </span>
  {/if}
</svelte:element>
{#if item.rank !== null}
  <span class="rank" title={t("data.rank", { rank: item.rank })}>{ordinal(item.rank)}</span>
{/if}

<style>
  .znode {
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 0.1875rem;
    width: 100%;
    height: 100%;
    padding: 0 0.875rem;
    border: 1px solid var(--line);
    border-radius: 0.6875rem;
    background: var(--surface);
    box-shadow: 0 0.1875rem 0 var(--peg);
    text-align: start;
    white-space: nowrap;
    cursor: pointer;
  }

  .compact {
    gap: 0.0625rem;
    padding: 0 0.625rem;
  }

  .card {
    border-width: 0.125rem;
    border-radius: 1rem 1rem 1rem 0.25rem;
  }

  .ephemeral {
    border-color: var(--m-client);
    box-shadow: 0 0.1875rem 0 var(--lip-m-client);
  }

  .changed {
    background: var(--sel);
  }

  .named {
    outline: 0.4375rem solid var(--glow);
  }

  .held {
    background: var(--ok-bg);
  }

  .missing {
    border-style: dashed;
    background: var(--board);
    box-shadow: none;
    color: var(--muted);
  }

  .znode[aria-pressed="true"] {
    outline: 0.1875rem solid var(--ring);
    outline-offset: 0.25rem;
  }

  .znode[aria-pressed="true"]:focus-visible {
    outline-style: double;
    outline-width: 0.3125rem;
  }

  .title {
    display: flex;
    align-items: baseline;
    gap: 0.5rem;
    width: 100%;
    font: 700 1rem / 1.3 var(--mono);
    font-variant-ligatures: none;
  }

  .compact .title {
    font-size: 0.875rem;
  }

  .name,
  .data {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  .name {
    flex: none;
    max-width: 100%;
  }

  .deleted {
    text-decoration: line-through;
  }

  .data {
    font-size: 0.875rem;
    font-weight: 500;
  }

  .badge {
    padding: 0 0.375rem;
    border-radius: 0.375rem;
    background: var(--groove);
    font-size: 0.75rem;
  }

  .subtitle {
    display: flex;
    align-items: center;
    gap: 0.25rem;
    width: 100%;
    color: var(--muted);
    font-size: 0.75rem;
    font-weight: 500;
    line-height: 1.25rem;
  }

  .kind {
    flex: 1;
  }

  .rank {
    position: absolute;
    top: -0.625rem;
    left: -0.4375rem;
    padding: 0 0.3125rem;
    border: 1px solid var(--line);
    border-radius: 0.5625rem;
    background: var(--surface);
    font-size: 0.75rem;
    font-weight: 700;
    line-height: 1rem;
    pointer-events: none;
  }

  .compact:not(.card) + .rank {
    top: -0.4375rem;
    right: -0.75rem;
    left: auto;
  }
</style>
