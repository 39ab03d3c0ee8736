<!-- Opens the playlist of a link, as a lecture or as an assignment. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { isLesson } from "../course/lesson/catalogue";
  import { FILE_SIZE_MAX } from "../engine/model/storage/run-file";
  import { t } from "../i18n/t.svelte";
  import { loadScenarioTexts } from "../manual/load-scenario-texts";
  import type { Article } from "../manual/texts";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import SiteHeader from "../ui/SiteHeader.svelte";
  import Lazy from "../ui/Lazy.svelte";
  import type { Settings } from "../ui/settings.svelte";
  import { isStudentCopy } from "../ui/single-file";
  import Styled from "../ui/Styled.svelte";
  import { restoreLecture } from "./playlist/assigned";
  import { playlistError, tooLarge } from "./playlist/read-paste-or-file";
  import { itemTitle, playlistTitle } from "./playlist/items";
  import KeyGate from "./playlist/KeyGate.svelte";
  import { CURRENT_EDITION } from "../course/lesson/lesson-editions";
  import { missingKey } from "./playlist/withheld-results-key";
  import Lecture from "./present/Lecture.svelte";
  import lectureStyles from "./present/present.css?url";
  import styles from "./playlist/playlist.css?url";
  import { exerciseAssignment, findPlaylists, findRunLinks } from "./playlist/playlist-format";
  import type { Item, Playlist, Use } from "./playlist/playlist-format";

  /** `path` is a playlist's code, `ready/NAME`, `lesson/ID/STEP`, or an exercise's `z1.…`. */
  let { settings, use, path }: { settings: Settings; use: Use; path: string } = $props();

  function open(): { playlist: Playlist; step?: string } | string {
    if (path.length > FILE_SIZE_MAX) return tooLarge();
    const [kind, id = "", step = ""] = path.split("/");
    if (kind === "lesson" && isLesson(id)) {
      const item: Item = { is: "lesson", id };
      return {
        playlist: { use, title: itemTitle(item, []), items: [item], edition: CURRENT_EDITION },
        step,
      };
    }
    const [link] = findRunLinks(path);
    if (link) return { playlist: exerciseAssignment(link) };
    const found = findPlaylists(path);
    return found.values[0] ? { playlist: found.values[0] } : playlistError(found);
  }

  async function loadReadyLectures(): Promise<typeof import("./ready/lectures")> {
    const lectures = await import("./ready/lectures");
    await lectures.loadReadyTexts();
    return lectures;
  }

  // The playlist of an open page must not change with the language.
  const opened = open();
  const readyName = $derived(use === "lecture" && /^ready\/(.+)/.exec(path)?.[1]);
  const lockedBy = $derived(typeof opened === "string" ? undefined : missingKey(opened.playlist));

  onMount(() => {
    if (typeof opened !== "string") restoreLecture(opened.playlist);
  });

  $effect(() => {
    if (typeof opened !== "string") document.title = `${playlistTitle(opened.playlist)} · Zablab`;
    return () => (document.title = t("page.title"));
  });
</script>

{#snippet refusal(message: string)}
  <div class="playlist-page">
    <SiteHeader {settings} page="teach" />
    <main><h1 class="playlist-slide" role="alert">{message}</h1></main>
  </div>
{/snippet}

{#snippet lecture(scenarios: Article[], playlist: Playlist, step?: string)}
  <Styled href={lectureStyles}><Lecture {settings} {playlist} {step} {scenarios} /></Styled>
{/snippet}

{#snippet page(scenarios: Article[])}
  <Styled href={styles}>
    {#if use === "lecture" && isStudentCopy() && !path.startsWith("lesson/")}
      {@render refusal(t("hub.studentCopy"))}
    {:else if readyName}
      <Lazy load={loadReadyLectures}>
        {#snippet children({ findReady })}
          {const ready = $derived(findReady(readyName))}
          {#if ready}
            {@render lecture(scenarios, ready.lecture)}
          {:else}
            {@render refusal(t("ready.unknown"))}
          {/if}
        {/snippet}
      </Lazy>
    {:else if typeof opened === "string"}
      {@render refusal(opened)}
    {:else if use === "lecture" && lockedBy}
      <div class="playlist-page">
        <SiteHeader {settings} page="teach" />
        <main><KeyGate digest={lockedBy} /></main>
      </div>
    {:else if use === "lecture"}
      {@render lecture(scenarios, opened.playlist, opened.step)}
    {:else}
      <LazyComponent
        load={() => import("./assignment/Assignment.svelte")}
        {settings}
        playlist={opened.playlist}
        {scenarios}
      />
    {/if}
  </Styled>
{/snippet}

<Lazy load={loadScenarioTexts} children={page} />
