<!-- The fault budget: one row of coins for each action that has a limit. -->
<script lang="ts">
  import type { Allowance } from "../../engine/types";
  import { t, tOptional } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { IconName } from "../../ui/icons";

  /** `onundo` is given while the last action can be taken back. */
  let { budget, onundo }: { budget: readonly Allowance[]; onundo: (() => void) | undefined } =
    $props();

  const COIN_ICONS: Record<string, IconName> = {
    crash: "crash",
    partition: "partition",
    wipe: "wipe",
  };

  const rows = $derived(budget.flatMap(({ limit, ...rest }) => (limit ? { ...rest, limit } : [])));

  function nameOf(action: string): string {
    return tOptional(`challenge.budget.${action}`) ?? action;
  }
</script>

<section class="budget" aria-label={t("challenge.budget")}>
  <div class="head">
    <h3>{t("challenge.budget")}</h3>
    {#if onundo}
      <button class="button quiet" data-undo onclick={onundo}>
        <Icon name="undo" size={14} />{t("challenge.undo")}
      </button>
    {:else}
      <span class="muted">{t("challenge.budget.refund")}</span>
    {/if}
  </div>
  <ul class="plain-list" aria-live="polite">
    {#each rows as { action, limit, used } (action)}
      {const left = $derived(limit - used)}
      <li data-budget={action} data-left={left}>
        <b>{nameOf(action)}</b>
        <span class="coins" aria-hidden="true">
          {#each { length: limit }, index (index)}
            <span class={["coin", { spent: index >= left }]}>
              <Icon name={COIN_ICONS[action] ?? "warning"} size={14} />
            </span>
          {/each}
        </span>
        <span class={["left", { "text-alert": left === 0 }]}>
          {t("challenge.budgetLeft", { left, limit })}
        </span>
      </li>
    {/each}
  </ul>
</section>

<style>
  .budget,
  ul {
    display: grid;
    gap: 0.375rem;
  }

  .budget {
    padding-top: 0.375rem;
    border-top: 1px solid var(--hair);
    font-size: var(--t-14);
  }

  .head,
  li,
  .coins {
    display: flex;
    align-items: center;
    gap: 0.4375rem;
  }

  .head {
    justify-content: space-between;
    min-height: var(--control);
  }

  b {
    min-width: 5.25rem;
  }

  .coin {
    display: grid;
    place-content: center;
    width: 1.875rem;
    height: 1.875rem;
    border: 1px solid var(--ink-btn-lip);
    border-radius: 50%;
    background: var(--ink-btn);
    color: var(--ink-btn-text);
  }

  .spent {
    border: 1px dashed var(--line);
    background: var(--groove);
    color: var(--line);
  }

  .left {
    margin-left: auto;
  }

  /* One line: the coins, and the button that refunds them. */
  @media (width < 45em) {
    .budget {
      display: flex;
      flex-direction: row-reverse;
      justify-content: space-between;
      padding-top: 0;
      font-size: var(--t-13);
    }

    ul {
      display: flex;
      flex-wrap: wrap;
      gap: 0 0.75rem;
    }

    h3,
    .head .muted,
    li:not(:only-child) .left {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }

    b {
      min-width: 0;
    }

    .coins {
      gap: 0.1875rem;
    }

    .coin {
      width: 1.375rem;
      height: 1.375rem;
    }
  }
</style>
