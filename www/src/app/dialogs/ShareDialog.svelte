<!-- Shares the current step as a link, an embed or an image, and the run as files. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";

  import { runScript } from "../../lab/editor/simulator-requests";
  import type { DiagramRange } from "../../lab/export/diagram-ranges";
  import { droppedPositions, ownStops } from "../../lab/transcript/stops";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import type { Export, LabWith } from "../../engine/model/api";
  import { linkToFile } from "../../engine/model/storage/run-file";
  import {
    addToPlaylistAddress,
    LINK_TITLE_MAX,
    linkQuery,
  } from "../../engine/model/storage/share-link-query";
  import Dialog from "../../ui/Dialog.svelte";
  import { download, fileName } from "../../ui/download";
  import Icon from "../../ui/Icon.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import LinkField from "../../ui/LinkField.svelte";
  import {
    embedCode,
    isHosted,
    linkTo,
    SAFE_LINK_LENGTH,
    STORY_EMBED_HEIGHT_PX,
  } from "../../ui/share-link-and-embed-code";
  import LoadError from "../../ui/LoadError.svelte";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import { STAGE_VIEWS } from "../../ui/views";
  import type { Workspace } from "../../lab/workbench/workspace.svelte";
  import ShareStory from "./ShareStory.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries" | "dismiss">;
    workspace: Workspace;
    /** The name of the run, or an empty string. */
    name: string;
    storyAddress: string | null;
    viewElement: HTMLElement | undefined;
    onclose: () => void;
  };
  let { lab, workspace, name, storyAddress, viewElement, onclose }: Props = $props();

  const currentView = untrack(() => workspace.view);
  let view = $state(currentView);
  let typedTitle = $state(untrack(() => name));
  let range = $state<DiagramRange>();
  let mode = $state<"story" | "run" | "exercise">(untrack(() => storyAddress) ? "story" : "run");
  let fragment = $state("");
  let showsGif = $state(false);
  let isScriptInexact = $state(false);
  let error = $state("");
  let failedExport = $state.raw<(() => Promise<void>) | null>(null);

  const onScreen = $derived(view === currentView ? viewElement : undefined);
  const title = $derived(typedTitle.trim());
  // An unanswered exercise has its title in the run.
  const query = $derived(linkQuery(lab.futureHidden ? "" : title, workspace.linkView(view)));
  const link = $derived(fragment && linkTo(fragment + query));
  const dropped = $derived.by(() => {
    if (!lab.recording || lab.droppedStops.length === 0) return [];
    return droppedPositions(lab, ownStops(lab.recording.record, lab.seenPosition));
  });
  const height = $derived(lab.ownStory ? STORY_EMBED_HEIGHT_PX : undefined);
  const embed = $derived(
    fragment &&
      embedCode(linkTo(fragment), title || t("page.title"), currentLanguage(), view, height),
  );

  const saveAs = (file: string, content: BlobPart, type?: string): void =>
    download(fileName(title, file), content, type);

  async function exportRun(
    format: "zlab" | "jsonl",
    runTitle: string | null = null,
  ): Promise<Export | null> {
    const file = await lab.queries.exportAs(format, runTitle);
    error = file ? "" : t("problem.refused", { message: lab.problem?.message ?? "" });
    return file;
  }

  onMount(async () => {
    // A link opens at a step, so the clock must not show a time between two steps.
    if (lab.playing) lab.player.pause();
    if (lab.cursor.fraction > 0) lab.player.seekPosition(lab.cursor.position);
    fragment = (await exportRun("zlab"))?.text ?? "";
  });

  async function saveRun(): Promise<void> {
    const file = await exportRun("zlab", title || null);
    if (file) saveAs("run.zlab", linkToFile(file.text));
  }

  async function saveTrace(): Promise<void> {
    const file = await exportRun("jsonl");
    if (file) saveAs(file.name, file.text, file.type);
  }

  async function saveScript(): Promise<void> {
    const file = await runScript(lab, true);
    error = file ? "" : t("problem.refused", { message: lab.problem?.message ?? "" });
    isScriptInexact = file?.exact === false;
    if (file) saveAs("script.txt", file.script, "text/plain");
  }

  async function withExporter(
    task: (exporter: typeof import("../../lab/export/export-image")) => Promise<void> | void,
  ): Promise<void> {
    const attempt = async (): Promise<void> => {
      const exporter = await import("../../lab/export/export-image");
      failedExport = null;
      error = "";
      try {
        await task(exporter);
      } catch (cause) {
        error = t("problem.refused", {
          message: cause instanceof Error ? cause.message : String(cause),
        });
      }
    };
    await attempt().catch(() => (failedExport = attempt));
  }

  const saveImage = (format: "png" | "svg"): Promise<void> =>
    withExporter(async ({ exportImage }) => {
      saveAs(`${view}.${format}`, await exportImage(lab, view, format, onScreen, range));
    });

  const saveTranscript = (): Promise<void> =>
    withExporter(({ transcriptText }) =>
      saveAs("transcript.txt", transcriptText(lab, title), "text/plain"),
    );
</script>

{#snippet save(label: string, onclick: () => unknown)}
  <button class="button" disabled={!fragment} {onclick}>
    <Icon name="download" size={16} />{label}
  </button>
{/snippet}

<Dialog title={t("header.share")} {onclose}>
  {#if !lab.futureHidden}
    <div class="segment mode" role="group" aria-label={t("header.share")}>
      {#if storyAddress}
        <button aria-pressed={mode === "story"} onclick={() => (mode = "story")}>
          {t("story.share")}
        </button>
      {/if}
      <button aria-pressed={mode === "run"} onclick={() => (mode = "run")}>
        {t(lab.ownStory ? "story.share" : "share.asRun")}
      </button>
      <button aria-pressed={mode === "exercise"} onclick={() => (mode = "exercise")}>
        {t("share.asExercise")}
      </button>
    </div>
  {/if}
  {#if mode === "story" && storyAddress}
    <section><ShareStory address={storyAddress} title={name} /></section>
  {:else if mode === "exercise"}
    <section>
      <LazyComponent load={() => import("../../lab/exercise/ShareExercise.svelte")} {lab} />
    </section>
  {:else}
    {@render run()}
  {/if}
</Dialog>

{#snippet run()}
  <section>
    {#if !lab.futureHidden}
      <label class="field">
        {t("share.name")}<input dir="auto" maxlength={LINK_TITLE_MAX} bind:value={typedTitle} />
      </label>
    {/if}
    <SaveAsHtml
      hash={fragment ? fragment + query : null}
      {title}
      kind="run"
      primary={!isHosted()}
    />
    <p class="muted">{t(isHosted() ? "share.html.about" : "share.local")}</p>
    <LinkField label={t("share.link")} value={link} action={t("share.copyLink")} primary />
    <p class="muted">
      {t(link.length > SAFE_LINK_LENGTH ? "share.long" : "share.note")}
      {#if link}<a href={link} target="_blank" rel="noopener">{t("share.newTab")}</a>{/if}
    </p>
    {#if fragment}
      <p>
        <a href={addToPlaylistAddress(fragment, title, dropped)}>
          {t("share.toPlaylist")}
        </a>
      </p>
    {/if}
  </section>
  <section>
    <div class="row flex-row">
      <h3>{t("share.slides")}</h3>
      <div class="segment" role="group" aria-label={t("view.label")}>
        {#each new Set([...STAGE_VIEWS, currentView]) as one (one)}
          <button aria-pressed={view === one} onclick={() => (view = one)}>
            {t(`view.${one}`)}
          </button>
        {/each}
      </div>
    </div>
    <LinkField label={t("share.embed")} value={embed} action={t("share.copyEmbed")} />
    {#if view === "diagram"}
      <Lazy load={() => import("../../lab/export/RangeSelect.svelte")}>
        {#snippet children({ default: RangeSelect })}
          <RangeSelect {lab} {onScreen} bind:range />
        {/snippet}
      </Lazy>
    {/if}
    <div class="row flex-row">
      {@render save(t("share.png"), () => saveImage("png"))}
      {@render save(t("share.svg"), () => saveImage("svg"))}
      {#if view === "servers" && !lab.futureHidden}
        <button class="button" aria-expanded={showsGif} onclick={() => (showsGif = !showsGif)}>
          <Icon name="play" size={12} />{t("share.gif")}
        </button>
      {/if}
    </div>
    {#if view === "servers" && showsGif}
      <Lazy load={() => import("../../lab/export/SaveGif.svelte")}>
        {#snippet children({ default: SaveGif })}
          <SaveGif {lab} {title} />
        {/snippet}
      </Lazy>
    {/if}
  </section>
  <section>
    <h3>{t("share.files")}</h3>
    <div class="row flex-row">
      {@render save(t("share.run"), saveRun)}
      {@render save(t("share.transcript"), saveTranscript)}
      {@render save(t("share.script"), saveScript)}
      {@render save(t("share.trace"), saveTrace)}
    </div>
    {#if isScriptInexact}<p role="alert">{t("share.inexact")}</p>{/if}
    {#if failedExport}<LoadError retry={failedExport} />{/if}
    {#if error}<p class="text-danger" role="alert">{error}</p>{/if}
  </section>
{/snippet}

<style>
  .mode {
    display: flex;
    margin-bottom: 0.875rem;
  }

  section {
    display: grid;
    gap: 0.625rem;
  }

  section + section {
    margin-top: 1rem;
    padding-top: 0.875rem;
    border-top: 1px solid var(--hair);
  }

  .row,
  .row .segment {
    flex-wrap: wrap;
  }

  .row {
    gap: 0.5rem;
  }

  .row h3 {
    flex: auto;
  }

  .row .button {
    padding-inline: 0.625rem;
  }

  p {
    font-size: var(--t-13);
  }
</style>
