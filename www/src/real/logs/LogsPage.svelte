<!-- Takes logs, and shows the report on them. -->
<script lang="ts">
  import { loadFindings, t } from "../../i18n/t.svelte";
  import { keepOffline } from "../../ui/keep-offline";
  import Lazy from "../../ui/Lazy.svelte";
  import Styled from "../../ui/Styled.svelte";
  import LogInput from "./LogInput.svelte";
  import sheet from "./reader.css?url";
  import Report from "./Report.svelte";
  import { logs } from "./state.svelte";

  keepOffline("logs");
</script>

<Lazy load={loadFindings}>
  <Styled href={sheet}>
    <main class={["reader", { "reader-open": logs.summary }]}>
      {#if logs.progress !== null}
        <div class="reader-bar">
          <label>{t("reader.reading")} <progress value={logs.progress}></progress></label>
          <button class="button" onclick={() => logs.cancel()}>{t("dialog.cancel")}</button>
        </div>
      {:else if logs.failure}
        <p class="reader-error" role="alert">
          {t(`reader.error.${logs.failure.reason}`, { name: logs.failure.name })}
        </p>
      {/if}
      {#if logs.summary}
        {#key logs.summary}<Report summary={logs.summary} />{/key}
      {:else}
        <h1>{t("reader.title")}</h1>
        <p>{t("reader.intro")}</p>
        <LogInput />
        <p class="muted">{t("reader.formats")}</p>
        <p><a href="#/lesson/reading-logs">{t("reader.learn")}</a></p>
      {/if}
    </main>
  </Styled>
</Lazy>
