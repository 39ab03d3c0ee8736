<!-- The command that starts real servers, and the line of its output that leads to them. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import CodeText from "../../ui/CodeText.svelte";

  let { host = "127.0.0.1:8080" }: { host?: string | undefined } = $props();
</script>

<pre class="boxed muted"><code
    ><b>$ zablab up</b>
…
<b>live http://{host}/#/live/…</b></code
  ></pre>
<p><CodeText text={t("live.help.steps")} /></p>
<p><CodeText text={t("live.help.watch")} /></p>
<p><CodeText text={t("live.help.install")} /></p>
<p><a href="#/lesson/running/up">{t("live.help.lesson")}</a></p>

<style>
  pre {
    flex: none;
    padding: 0.625rem 0.875rem;
    font-size: var(--t-13);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  b {
    color: var(--text);
  }
</style>
