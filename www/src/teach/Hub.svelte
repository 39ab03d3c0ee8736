<!-- The top of the teachers' page: the ready lectures, new playlists, marking and the drafts. -->
<script lang="ts">
  import { currentLanguage, t } from "../i18n/t.svelte";
  import { FILE_SIZE_MAX } from "../engine/model/storage/run-file";
  import { openInLab } from "../ui/file-drop.svelte";
  import Icon from "../ui/Icon.svelte";
  import { restoreAssigned, restoreLecture } from "./playlist/assigned";
  import {
    changedAt,
    createDraft,
    deleteDraft,
    type Draft,
    editorAddress,
    listDeleted,
    listDrafts,
    purgeDraft,
    restoreDraft,
    saveDraft,
  } from "./playlist/drafts";
  import FileButton from "./playlist/FileButton.svelte";
  import { playlistError, readFiles } from "./playlist/read-paste-or-file";
  import { playlistTitle } from "./playlist/items";
  import {
    addressOf,
    findPlaylists,
    isWithinLimits,
    type Item,
    type Playlist,
  } from "./playlist/playlist-format";
  import KeyGate from "./playlist/KeyGate.svelte";
  import { missingKey } from "./playlist/withheld-results-key";
  import { readyLectures } from "./ready/lectures";
  import ReadyCard from "./ready/ReadyCard.svelte";

  /** `adding` is a run that the lab has sent here. */
  let { adding }: { adding: Item | undefined } = $props();

  let link = $state("");
  let error = $state("");
  /** An opened assignment that waits for its results key. */
  let locked = $state.raw<{ playlist: Playlist; digest: string } | null>(null);

  const drafts = $derived(listDrafts());
  const deleted = $derived(listDeleted());

  const formatTime = (time_ms: number): string =>
    new Date(time_ms).toLocaleString(currentLanguage(), {
      dateStyle: "medium",
      timeStyle: "medium",
    });

  function edit(playlist: Playlist, name?: string): void {
    const extended = { ...playlist, items: [...playlist.items, ...(adding ? [adding] : [])] };
    if (!isWithinLimits(extended)) return void (error = t("playlist.full"));
    if (name) saveDraft(name, extended);
    const address = editorAddress(name ?? createDraft(extended));
    if (adding) window.location.replace(address);
    else window.location.hash = address;
  }

  function open(text: string): void {
    const found = findPlaylists(text);
    const [playlist] = found.values;
    const digest = playlist && missingKey(playlist);
    error = playlist ? "" : playlistError(found);
    locked = digest ? { playlist, digest } : null;
    if (!playlist) return;

    // Students may have this version, so it must outlast the edits.
    const assignment = playlist.homework ?? playlist;
    if (assignment.use === "assignment") restoreAssigned({ versions: [assignment], keys: [] });
    restoreLecture(playlist);
    if (!locked) edit(playlist);
  }

  async function openFiles(files: File[]): Promise<void> {
    const { text, errors } = await readFiles(files);
    const isRun = files.some(({ name }) => /\.zlab$/i.test(name)) || /^zablab script /m.test(text);
    if (isRun && findPlaylists(text).values.length === 0) openInLab(files);
    else if (errors.length > 0) error = errors.join(" ");
    else open(text);
  }
</script>

{#snippet draft({ name, playlist }: Draft)}
  <li class="playlist-row">
    <span class="playlist-grow">
      <a href={editorAddress(name)} dir="auto"><b>{playlistTitle(playlist)}</b></a>
      <span class="muted">
        {t("playlist.count", { count: playlist.items.length })} ·
        {formatTime(changedAt({ name, playlist }))}
      </span>
    </span>
    {#if adding}
      <button class="button primary" data-once onclick={() => edit(playlist, name)}>
        {t("hub.addHere")}
      </button>
    {:else}
      <a class="button" href={editorAddress(name)}>{t("header.edit")}</a>
      <a class="button" href={addressOf(playlist, "lecture")}>{t("header.present")}</a>
      <button class="button quiet" onclick={() => deleteDraft(name)}>{t("hub.delete")}</button>
    {/if}
  </li>
{/snippet}

{#if adding}
  <p role="status"><b>{t("hub.adding")}</b></p>
{/if}
<section hidden={adding !== undefined}>
  <h2>{t("hub.plans")}</h2>
  <div class="playlist-plans">
    {#each readyLectures() as ready (ready.name)}<ReadyCard {ready} oncopy={edit} />{/each}
  </div>
</section>
<div class="playlist-starts">
  {#each ["lecture", "assignment"] as const as use (use)}
    <button class="button" data-once onclick={() => edit({ use, title: "", items: [] })}>
      <b><Icon name={use === "lecture" ? "present" : "write"} />{t(`hub.new.${use}`)}</b>
      {t(`hub.new.${use}.about`)}
    </button>
  {/each}
</div>

<section class="playlist-card">
  <h2>{t("hub.drafts")}</h2>
  <p class="muted">{t(drafts.length > 0 ? "hub.drafts.about" : "hub.drafts.none")}</p>
  {#if drafts.length > 0}
    <ul class="plain-list playlist-list">
      {#each drafts as one (one.name)}{@render draft(one)}{/each}
    </ul>
  {/if}
  {#if deleted.length > 0}
    <details>
      <summary>{t("hub.deleted", { count: deleted.length })}</summary>
      {#each deleted as { name, playlist } (name)}
        <p class="playlist-row">
          <span class="playlist-grow" dir="auto">{playlistTitle(playlist)}</span>
          <span>
            <button class="button quiet" onclick={() => restoreDraft(name)}>
              {t("hub.restore")}
            </button>
            <button class="button quiet" onclick={() => purgeDraft(name)}>{t("hub.purge")}</button>
          </span>
        </p>
      {/each}
    </details>
  {/if}
  <form
    class="playlist-row playlist-form"
    onsubmit={(event) => {
      event.preventDefault();
      open(link);
    }}
  >
    <label class="field playlist-grow">
      {t("hub.open")}
      <input bind:value={link} data-paste-limit={FILE_SIZE_MAX} autocomplete="off" />
    </label>
    <button class="button" disabled={link.trim() === ""}>{t("hub.openLink")}</button>
    <FileButton label={t("playlist.openFile")} onfiles={openFiles} />
  </form>
  {#if error}<p class="text-danger" role="alert">{error}</p>{/if}
  {#if locked}
    {const { playlist, digest } = $derived(locked)}
    <KeyGate {digest} onopen={() => edit(playlist)} />
  {/if}
</section>
