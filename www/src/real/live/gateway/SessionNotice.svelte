<!-- Explains why the page's session cannot be used, or that it was replaced. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import { liveCommand } from "../command";
  import type { PageSession } from "./page-session.svelte";

  let { session }: { session: PageSession } = $props();
</script>

<div role="status">
  {#if session.problem}
    <p>
      {t(
        session.problem.code === "too-many-pages" ? "gateway.tooManyPages" : "gateway.unreachable",
        { command: liveCommand() },
      )}
    </p>
  {:else if session.state === "Closed" || session.loginError !== null}
    {const { loginError: message } = $derived(session)}
    <p>{message === null ? t("gateway.closed") : t("gateway.loginFailed", { message })}</p>
    <button class="button" onclick={() => void session.call("reconnect")}>
      {t("gateway.reconnect")}
    </button>
  {:else if !session.connected}
    <p>{t(session.server === null ? "gateway.connecting" : "gateway.disconnected")}</p>
  {:else if session.replaced}
    <p>{t("gateway.hint.sessionReplaced")}</p>
    <button class="button" onclick={() => (session.replaced = false)}>
      {t("gateway.dismiss")}
    </button>
  {/if}
</div>

<style>
  div:not(:empty) {
    display: grid;
    justify-items: start;
    gap: 0.5rem;
    margin-bottom: 0.5rem;
    padding: 0.5rem 0.625rem;
    border-radius: 0.5rem;
    background: var(--spot);
  }
</style>
