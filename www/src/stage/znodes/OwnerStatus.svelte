<!-- What the owner of a znode holds, waits for or wrongly believes. -->
<script lang="ts">
  import type { ClaimFrame, Host } from "../../engine/types";
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { claimText, clientName } from "./labels";
  import type { TreeSource } from "./tree-source.svelte";

  type Props = { source: TreeSource; host: Host; claim: ClaimFrame | null; compact: boolean };
  let { source, host, claim, compact }: Props = $props();

  /** The time at which the owner's session expired without its knowledge, in microseconds. */
  const expiredAt = $derived(source.expiredAt?.get(host));
  const predecessor = $derived(source.clients.find((other) => other.host === claim?.waits_for));
</script>

{#snippet padlock()}
  {#if claim?.resource === "lock"}<Icon name="lock" size={14} />{/if}
{/snippet}

{#if claim?.lost}
  <div class="belief" data-spoiler>
    <b class="text-danger">{@render padlock()}{claimText(claim, "believes")}</b>
    {#if expiredAt !== undefined}
      {t("data.expiredAt", { time: formatSeconds(expiredAt) })}
    {/if}
  </div>
{:else if claim?.held}
  <span class={["flag holds", { compact }]}>
    {@render padlock()}{claimText(claim, compact ? "holder" : "holds")}
  </span>
{:else if claim}
  <span class={["flag", { compact }]}>
    {predecessor && !compact
      ? t("stage.claim.waitsFor", { client: clientName(predecessor) })
      : t("data.waits")}
  </span>
{/if}

<style>
  .flag,
  b {
    display: inline-flex;
    align-items: center;
    gap: 0.3125rem;
    font-size: 0.875rem;
    font-weight: 700;
    white-space: nowrap;
  }

  .flag {
    padding: 0 0.75rem;
    border-radius: 0.875rem;
    background: var(--groove);
    line-height: 1.75rem;
  }

  .compact {
    padding: 0 0.5rem;
    font-size: 0.75rem;
    line-height: 1.25rem;
  }

  .holds {
    background: var(--ok);
    color: var(--surface);
  }

  .belief {
    display: grid;
    place-content: center;
    justify-items: center;
    width: 100%;
    height: 100%;
    border: 0.125rem dashed var(--danger);
    border-radius: 1rem;
    background: var(--danger-bg);
    font-size: 0.8125rem;
    line-height: 1.35;
    white-space: nowrap;
  }
</style>
