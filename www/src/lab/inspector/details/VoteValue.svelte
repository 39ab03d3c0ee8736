<!-- A vote as (epoch, zxid, id), optionally with the deciding field highlighted. -->
<script lang="ts">
  import type { Vote, VoteField } from "../../../engine/types";
  import { formatZxid } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";

  let { vote, deciding = null }: { vote: Vote; deciding?: VoteField | null } = $props();
</script>

{#snippet field(name: VoteField, text: string)}
  {#if name === deciding}<mark>{text}</mark>{:else}{text}{/if}
{/snippet}

{#if vote.leader < 0}
  {t("inspector.none")}
{:else}
  <span class="inspector-code">
    ({@render field("epoch", String(vote.peer_epoch))},
    {@render field("zxid", formatZxid(vote.zxid))}, {@render field("id", String(vote.leader))})
  </span>
{/if}

<style>
  mark {
    padding: 0 0.1875rem;
    border: 1px solid var(--text);
    border-radius: 0.25rem;
    background: var(--spot);
    color: var(--text);
    font-weight: 700;
  }
</style>
