<!-- Adds the author's own material: a run from the editor, a link or a file, a slide, or a question. -->
<script lang="ts">
  import { Refused } from "../../engine/worker-client";
  import { t } from "../../i18n/t.svelte";
  import { parseLinkQuery } from "../../engine/model/storage/share-link-query";
  import { shorten } from "../../engine/model/shorten";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import { storedRun } from "../../engine/model/storage/stored-runs";
  import { readChosenText } from "../../lab/editor/detect-format";
  import { sweepIn, withSweep } from "../../lab/what-if/sweep-query";
  import { storyMinutes } from "../playlist/estimate-duration";
  import FileButton from "../playlist/FileButton.svelte";
  import { type Item, PLAYLIST_SIZE_MAX, TITLE_MAX } from "../playlist/playlist-format";

  let { onadd, onbuild }: { onadd: (item: Item) => void; onbuild: () => void } = $props();

  const labRun = storedRun()?.link ?? null;

  let pasted = $state("");
  let error = $state("");

  /** Adds a link or a script, if the simulator can open it. */
  async function addRun(text: string): Promise<void> {
    if (text.length > PLAYLIST_SIZE_MAX) return void (error = t("playlist.full"));
    const client = spareCore();
    try {
      const { editor } = await client.ask({ do: "editor", task: { is: "identify", text } });
      const isLink = editor?.is === "identify" && editor.kind === "link";
      const opened = await client.ask({
        do: "open",
        ...(isLink ? { link: text } : { played: text }),
      });
      const { exercise } = opened;
      const { story } =
        isLink || exercise ? opened : await client.ask({ do: "story", script: text });
      const title =
        exercise?.title || exercise?.question || (parseLinkQuery(text).title ?? story?.title ?? "");
      const exported =
        isLink && (exercise?.link ?? (await client.ask({ do: "export", as: "zlab" })).data);
      const source = exported ? withSweep(exported, sweepIn(text)) : text;
      onadd({ is: "run", title: shorten(title, TITLE_MAX), source, ...storyMinutes(story) });
      pasted = "";
      error = "";
    } catch (cause) {
      error =
        cause instanceof Refused
          ? t("playlist.own.invalid", { message: cause.message })
          : t("playlist.failed");
    } finally {
      client.close();
    }
  }

  async function addFiles([file]: File[]): Promise<void> {
    if (!file) return;
    const read = await readChosenText(file);
    if ("error" in read) error = t("input.failed", { name: file.name, reason: read.error });
    else await addRun(read.text);
  }
</script>

<div class="playlist-row">
  <button class="button" onclick={onbuild}>{t("playlist.own.build")}</button>
  {#if labRun}
    <button class="button" onclick={() => addRun(labRun)}>
      {t("playlist.own.lab")}
    </button>
  {/if}
  <button class="button" onclick={() => onadd({ is: "slide", title: "", markdown: true })}>
    {t("playlist.own.slide")}
  </button>
  <button
    class="button"
    onclick={() => onadd({ is: "question", title: "", markdown: true, points: 1 })}
  >
    {t("playlist.own.question")}
  </button>
  <button class="button" onclick={() => onadd({ is: "toy", title: "" })}>
    {t("playlist.own.toy")}
  </button>
</div>
<label class="field">
  {t("playlist.own.paste")}
  <textarea
    class="mono"
    rows="3"
    spellcheck="false"
    bind:value={pasted}
    data-paste-limit={PLAYLIST_SIZE_MAX}
  ></textarea>
</label>
<div class="playlist-row">
  <button class="button" disabled={pasted.trim() === ""} onclick={() => addRun(pasted)}>
    {t("playlist.own.add")}
  </button>
  <FileButton label={t("playlist.openFile")} onfiles={addFiles} />
</div>
{#if error}<p class="text-danger" role="alert">{error}</p>{/if}
