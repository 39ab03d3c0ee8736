<!-- Asks for the targets of a pending action. Servers can be chosen here or on the stage. -->
<script lang="ts">
  import type { Sid } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { hostName, serverHost } from "../../engine/model/hosts";
  import type { Picture } from "../../engine/model/picture/picture";
  import Icon from "../../ui/Icon.svelte";
  import { hasKeyboard } from "../../ui/detect-keyboard.svelte";
  import type { ActionController } from "./action-controller.svelte";
  import { actionLabel } from "./action-name";
  import type { PendingAction } from "./choose-target";
  import { DURATION_RANGE } from "./script-lines";

  type Props = { actions: ActionController; pending: PendingAction; picture: Picture };
  let { actions, pending, picture }: Props = $props();

  const nameOf = (sid: Sid): string => hostName(serverHost(sid), picture);
  const sids = $derived(picture.servers.map(({ sid }) => sid));

  const question = $derived.by(() => {
    switch (pending.kind) {
      case "partition": {
        if (pending.side.length === 0) return t("actions.prompt.side");
        const rest = sids.filter((sid) => !pending.side.includes(sid));
        return t("actions.prompt.sides", {
          side: pending.side.map(nameOf),
          rest: rest.map(nameOf),
        });
      }
      case "link":
        if (pending.from === null) return t("actions.prompt.link");
        return t("actions.prompt.linkFrom", { from: nameOf(pending.from) });
      default: {
        const key = `actions.prompt.${pending.kind}` as const;
        return t(hasKeyboard() ? `${key}.keys` : key, {
          action: actionLabel(pending.action, picture),
        });
      }
    }
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    actions.applyPartition();
  }
</script>

<div class="prompt" role="group" aria-label={question} data-pending={pending.kind}>
  <div class="row">
    <p role="status">{question}</p>
    <button
      class="button quiet icon"
      aria-label={t("dialog.cancel")}
      onclick={() => actions.cancel()}
    >
      <Icon name="close" size={16} />
    </button>
  </div>
  {#if pending.kind === "partition"}
    <div class="row choices">
      {#each sids as sid (sid)}
        <button
          class="button"
          aria-pressed={pending.side.includes(sid)}
          onclick={() => actions.toggleServer(sid)}
        >
          {nameOf(sid)}
        </button>
      {/each}
    </div>
    {#if pending.side.length > 0}
      <form class="row choices" {onsubmit}>
        {#if !picture.real}
          <label class="row duration muted">
            {t("actions.duration.optional")}
            <input
              class="input"
              type="number"
              inputmode="decimal"
              step="any"
              min={DURATION_RANGE.min}
              max={DURATION_RANGE.max}
              bind:value={() => pending.seconds ?? null, (seconds) => actions.setDuration(seconds)}
            />
          </label>
        {/if}
        <button class="button apply" data-action="applyPartition">
          <Icon name="partition" size={16} />{t("actions.prompt.apply")}
        </button>
      </form>
    {/if}
  {:else if pending.kind === "link"}
    <!-- The option comes first, because choosing the second server applies the fault. -->
    {#if pending.from !== null}
      <label class="checkbox">
        <input
          type="checkbox"
          checked={pending.oneWay}
          onchange={(event) => actions.setOneWay(event.currentTarget.checked)}
        />
        {t("actions.prompt.oneWay", { from: nameOf(pending.from) })}
      </label>
    {/if}
    <div class="row choices">
      {#each sids.filter((sid) => sid !== pending.from) as sid (sid)}
        <button class="button" onclick={() => actions.toggleServer(sid)}>{nameOf(sid)}</button>
      {/each}
    </div>
  {/if}
</div>

<style>
  .prompt {
    max-width: 30rem;
    padding: 0.25rem 0.25rem 0.25rem 0.75rem;
  }

  .row {
    display: flex;
    align-items: center;
    gap: 0.375rem;
  }

  p {
    flex: 1;
    font-weight: 600;
  }

  .choices {
    flex-wrap: wrap;
    padding: 0.125rem 0.5rem 0.5rem 0;
  }

  .choices .button {
    padding: 0 0.625rem;
  }

  .choices .button.button[aria-pressed="true"] {
    background: var(--spot);
    box-shadow: inset 0 0 0 1px var(--text);
  }

  .checkbox {
    margin: 0 0.5rem 0.375rem 0;
  }

  .duration {
    font-size: var(--t-13);
  }

  .duration input {
    width: 4.5rem;
  }

  .apply {
    margin-left: auto;
    border-color: var(--text);
  }
</style>
