<!-- Takes pasted lines, chosen files or the example. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { logs } from "./state.svelte";

  /** A longer paste is explained at once, because a text field would be slow to show it. */
  const FIELD_LENGTH_MAX = 100_000;

  let text = $state("");
  let picker = $state<HTMLInputElement>();

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    void logs.add([text]);
  }

  function onpaste(event: ClipboardEvent): void {
    const pasted = event.clipboardData?.getData("text") ?? "";
    if (pasted.length <= FIELD_LENGTH_MAX) return;
    event.preventDefault();
    void logs.add([text, pasted].filter(Boolean));
  }

  function onchange({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    if (currentTarget.files?.length) void logs.add([...currentTarget.files]);
    currentTarget.value = "";
  }

  /** Lines from a run of ZooKeeper 3.9.5 whose leader is stopped and restarted. */
  async function openExample(): Promise<void> {
    try {
      const example = await import("./example.log?raw");
      await logs.add([new File([example.default], "example.log")]);
    } catch {
      logs.failure = { reason: "failed", name: "" };
    }
  }
</script>

<form class="reader-card reader-input" {onsubmit}>
  <label class="field">
    {t("reader.paste")}
    <textarea
      class="input mono"
      rows={logs.summary ? 3 : 9}
      required
      spellcheck="false"
      data-paste-limit={Infinity}
      bind:value={text}
      {onpaste}
    ></textarea>
  </label>
  <div class="reader-bar">
    <button class="button primary">{t("reader.explain")}</button>
    <button class="button" type="button" onclick={() => picker?.click()}>
      {t("reader.choose")}
    </button>
    {#if !logs.summary}
      <button class="button" type="button" onclick={openExample}>{t("reader.example")}</button>
      <span class="muted">{t("reader.private")}</span>
    {/if}
  </div>
  <input bind:this={picker} type="file" multiple hidden {onchange} />
</form>
