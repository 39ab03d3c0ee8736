<!-- Names the server whose tree is shown, and lets the user pick another. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import ServerPiece from "../pieces/ServerPiece.svelte";
  import ZxidChip from "../pieces/ZxidChip.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { TreeSource } from "./tree-source.svelte";

  /** `isBrief` leaves out the words on a phone. */
  let { source, isBrief = false }: { source: TreeSource; isBrief?: boolean } = $props();
  const { server } = $derived(source);
</script>

{#if server?.up}
  <div class={["picker muted", { pickable: source.running.length > 1 }]} data-server={server.sid}>
    <ServerPiece {server} scale={0.55} />
    <span class={{ optional: isBrief }}>{t("data.source", { server: `S${server.sid}` })}</span>
    <ZxidChip zxid={server.up.last_applied} />
    {#if source.uncommitted}
      <b data-spoiler title={t("data.uncommitted", { zxid: source.uncommitted })}>
        {t("data.notCommitted")}
      </b>
    {/if}
    {#if source.running.length > 1}
      <select
        class="cover"
        aria-label={t("data.source.pick")}
        value={server.sid}
        onchange={(event) => source.pick(Number(event.currentTarget.value))}
      >
        {#each source.running as { sid } (sid)}<option value={sid}>S{sid}</option>{/each}
      </select>
      <span data-export="skip"><Icon name="down" size={14} /></span>
    {/if}
  </div>
{/if}

<style>
  .picker {
    position: relative;
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
    min-height: 2.125rem;
    padding: 0 0.375rem;
    border-radius: 0.625rem;
    background: var(--picker-background, none);
    font-size: 0.8125rem;
    font-weight: 600;
    white-space: nowrap;
  }

  .pickable:hover {
    background: var(--raised);
  }

  /* The select is transparent, and so is its own focus ring. */
  select:focus-visible + span::after {
    content: "";
    position: absolute;
    inset: 0;
    border-radius: 0.625rem;
    pointer-events: none;
    outline: 0.1875rem solid var(--ring);
  }

  select {
    opacity: 0;
    cursor: pointer;
  }

  @media (width < 35em) {
    .picker {
      min-height: 1.875rem;
    }

    .optional {
      display: none;
    }
  }
</style>
