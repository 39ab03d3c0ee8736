<!-- States the size of the selected message's causal past, or its order relative to another. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import type { Life } from "../../engine/model/record/branch-record";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Legend from "./Legend.svelte";
  import type { MessageSelection } from "./message-selection.svelte";
  import { describeMessage } from "./names";

  let { lab, messages }: { lab: LabView; messages: MessageSelection } = $props();

  const { first, second, order } = $derived(messages);
  const name = ({ flight }: Life): string => describeMessage(flight, lab.picture);
  const via = $derived(order?.chain.filter((life) => life !== first && life !== second) ?? []);
</script>

<div
  class={["causality", { idle: !first, phone: viewport.phone }]}
  data-export={first ? undefined : "skip"}
>
  <p role="status">
    {#if first && second && order}
      <b>{t(`diagram.order.${order.order}`, { first: name(first), second: name(second) })}</b>
      {#if via.length > 0}{t("diagram.order.via", { messages: via.map(name) })}{/if}
    {:else if first && messages.awaitsSecond}
      {t("diagram.order.ask", { first: name(first) })}
    {:else if first}
      <b>{name(first)}</b>
      {#if messages.causeCount !== null}{t("diagram.causes", { count: messages.causeCount })}{/if}
    {:else if !viewport.phone}
      {t("diagram.hint")}
    {/if}
  </p>
  {#if second || messages.awaitsSecond}
    <button class="button quiet strong" data-export="skip" onclick={() => messages.clearSecond()}>
      {t("diagram.order.clear")}
    </button>
  {:else if first}
    <button
      class="button quiet strong"
      title={t("diagram.order.shift")}
      data-export="skip"
      onclick={() => (messages.awaitsSecond = true)}
    >
      {t("diagram.order.begin")}
    </button>
  {:else}
    <Legend {lab} />
  {/if}
</div>

<style>
  .causality {
    display: flex;
    align-items: center;
    gap: 0.625rem;
    min-height: calc(var(--control) + 1px);
    padding: 0 0.375rem 0 0.875rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
    font-size: 0.8125rem;
    line-height: 1.3;
  }

  .idle.phone {
    min-height: 0;
  }

  .idle {
    flex-wrap: wrap;
    gap: 0 0.625rem;
    padding: 0.125rem 0.875rem;
    color: var(--muted);
  }

  p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .idle p {
    flex: auto;
  }
</style>
