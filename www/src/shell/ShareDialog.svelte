<script lang="ts">
  // The moment as a link and as a picture, the run and its story as files.
  import { onMount } from "svelte";

  import { currentLanguage, t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Dialog from "./Dialog.svelte";
  import { fileOf } from "./first/opened";
  import { embedOf, isLocal, linkTo, save } from "./share";

  let { lab, onclose }: { lab: LabApi; onclose: () => void } = $props();

  /** The run's link without the address of the page. */
  let run = $state("");
  let copied = $state<"link" | "embed" | null>(null);
  let refused = $state("");
  /** So much of its end is seen beside the beginning: a link that is whole looks whole. */
  const END = 8;
  /** Mail and chat programs cut longer ones off. */
  const LONG = 8000;
  const hasDiagram = document.querySelector(".diagram .strip") !== null;
  const link = $derived(run && linkTo(run));
  const embed = $derived(link && embedOf(link, t("page.title"), currentLanguage()));
  const size = $derived(new Intl.NumberFormat(currentLanguage(), { style: "unit", unit: "kilobyte", maximumFractionDigits: 1 })
    .format(link.length / 1000));

  const exported = async (form: "zlab" | "script" | "jsonl") => {
    const file = await lab.exportAs(form);
    refused = file ? "" : lab.problem?.message ?? "";
    return file;
  };
  // Of the moment at which the dialog was opened.
  onMount(() => {
    void exported("zlab").then((file) => { if (file) run = file.text; });
  });

  const copy = async (what: "link" | "embed"): Promise<void> => {
    try {
      await navigator.clipboard.writeText(what === "link" ? link : embed);
      copied = what;
    } catch {
      // Not allowed here: the field is selected, so that a key copies it.
      document.querySelector<HTMLInputElement>(`#share-${what}`)?.select();
    }
  };
  const download = async (form: "script" | "jsonl"): Promise<void> => {
    const file = await exported(form);
    if (file) save(file.name, file.text, file.type);
  };
  const picture = async (what: "moment" | "diagram", form: "png" | "svg"): Promise<void> => {
    const { pictureFile } = await import("./export");
    const file = await pictureFile(lab, what, form);
    if (file) save(`${what}.${form}`, file);
  };
  const story = async (): Promise<void> => {
    const { toldSoFar } = await import("./export");
    save("story.txt", toldSoFar(lab), "text/plain");
  };
</script>

<Dialog title={t("share.title")} {onclose}>
  <div class="share">
    <label class="field">
      {t("share.link")}
      <span class="link input">
        <input id="share-link" readonly value={link} onfocus={(event) => event.currentTarget.select()} />
        <span class="end" aria-hidden="true">{link.slice(-END)}</span>
      </span>
    </label>
    <div class="row">
      <button class="button primary" onclick={() => copy("link")}>{t("share.copy")}</button>
      <a class="button" href={link} target="_blank" rel="noopener">{t("share.open")}</a>
      <span class="muted">{link && t("share.size", { size })}</span>
      <span role="status">{copied === "link" ? t("share.copied") : ""}</span>
    </div>
    <p class="muted">{t(link.length > LONG ? "share.long" : "share.note")}</p>
    <label class="field">
      {t("share.embed")}
      <input id="share-embed" class="input" readonly value={embed} onfocus={(event) => event.currentTarget.select()} />
    </label>
    <div class="row">
      <button class="button" onclick={() => copy("embed")}>{t("share.embed.copy")}</button>
      <span role="status">{copied === "embed" ? t("share.copied") : ""}</span>
    </div>
    {#if isLocal(window.location.hostname)}<p class="muted">{t("share.local")}</p>{/if}
    <div class="row" role="group" aria-labelledby="share-moment">
      <h3 id="share-moment">{t("share.picture")}</h3>
      <button class="button" data-save="png" onclick={() => picture("moment", "png")}>{t("share.png")}</button>
      <button class="button" data-save="svg" onclick={() => picture("moment", "svg")}>{t("share.svg")}</button>
    </div>
    {#if hasDiagram}
      <div class="row" role="group" aria-labelledby="share-diagram">
        <h3 id="share-diagram">{t("share.diagram")}</h3>
        <button class="button" data-save="diagram-png" onclick={() => picture("diagram", "png")}>{t("share.png")}</button>
        <button class="button" data-save="diagram-svg" onclick={() => picture("diagram", "svg")}>{t("share.svg")}</button>
      </div>
    {/if}
    <div class="row">
      <h3>{t("share.files")}</h3>
      <button class="button" data-save="zlab" aria-disabled={!run} onclick={() => { if (run) save("run.zlab", fileOf(run)); }}>
        {t("share.run")}
      </button>
      <button class="button" data-save="story" onclick={story}>{t("share.story")}</button>
      <button class="button" data-save="script" onclick={() => download("script")}>{t("share.script")}</button>
      <button class="button" data-save="trace" onclick={() => download("jsonl")}>{t("share.trace")}</button>
    </div>
    {#if refused}<p class="refused" role="alert">{t("problem.refused", { message: refused })}</p>{/if}
  </div>
</Dialog>

<style>
  .share {
    display: grid;
    gap: 14px;
  }

  .link {
    display: flex;
    align-items: center;
  }

  .link:focus-within {
    outline: 3px solid var(--ring);
    outline-offset: 2px;
  }

  .link input {
    flex: 1;
    min-width: 0;
    padding: 0;
    border: 0;
    outline: none;
    background: none;
    text-overflow: ellipsis;
  }

  a {
    color: inherit;
    text-decoration: none;
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px;
  }

  h3 {
    flex-basis: 100%;
    margin-bottom: -4px;
  }

  .muted,
  .refused {
    font-size: var(--t-14);
  }

  .refused {
    color: var(--danger);
  }
</style>
