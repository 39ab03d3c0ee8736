<!-- A client's latest requests and their replies, newest first. -->
<script lang="ts">
  import type { CallFrame, ClientFrame } from "../../core/types";
  import { formatZxid } from "../../i18n/format";
  import { isKey, t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import Icon from "../../ui/Icon.svelte";
  import { showNotice } from "../notice.svelte";

  let { lab, client }: { lab: LabApi; client: ClientFrame | undefined } = $props();

  const SHOWN = 2;
  /** Limits the search for a reply that may never come. */
  const STEPS_MAX = 200;

  const calls = $derived(
    [...(client?.done ?? []), ...(client?.pending ?? [])].slice(-SHOWN).reverse(),
  );

  function resultText({ result, found }: CallFrame): string {
    if (result === null) return t("actions.form.waiting");
    const key = `error.${result}`;
    return found ?? (result !== "OK" && isKey(key) ? t(key) : result);
  }

  async function skipToReply({ call }: CallFrame): Promise<void> {
    const isPending = (): boolean => client?.pending.some((other) => other.call === call) === true;
    for (let steps = 0; steps < STEPS_MAX && isPending(); steps += 1) {
      if (!(await lab.stepForward())) break;
    }
    if (isPending()) showNotice("actions.notice.noReply");
  }
</script>

<div class="replies" role="log" aria-label={t("actions.form.replies")}>
  {#each calls as call, index (call.call)}
    <div class="call" class:newest={index === 0}>
      <code class="request">{call.op} <bdi>{call.path ?? ""}</bdi></code>
      {#if call.result === null && index === 0}
        <button class="button quiet strong" onclick={() => void skipToReply(call)}>
          {t("actions.form.skip")}<Icon name="end" size={14} />
        </button>
      {:else}
        <bdi
          class="result"
          class:mono={call.found !== null}
          class:ok={call.result === "OK"}
          class:failed={call.result !== null && call.result !== "OK"}
        >
          {resultText(call)}
        </bdi>
        {#if call.zxid && call.result === "OK"}<span class="muted">
            zxid {formatZxid(call.zxid)}
          </span>{/if}
      {/if}
    </div>
  {:else}
    <p class="note">{t("actions.form.noReplies")}</p>
  {/each}
</div>

<style>
  /* The height is reserved, so that the panel does not move when a reply arrives. */
  .replies {
    min-height: 4rem;
    margin-top: 0.25rem;
    padding-top: 0.375rem;
    border-top: 1px solid var(--hair);
    font-size: var(--t-13);
  }

  .call {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    min-height: 1.4375rem;
  }

  .newest {
    min-height: 2.125rem;
    font-weight: 600;
  }

  .request {
    flex: 1 1 auto;
    min-width: 30%;
  }

  .request,
  .result {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .newest .result {
    max-height: 4lh;
    overflow-wrap: anywhere;
    white-space: normal;
  }

  .muted {
    flex: none;
    font-weight: 400;
  }

  .ok {
    color: var(--ok);
  }

  .failed {
    color: var(--danger);
  }
</style>
