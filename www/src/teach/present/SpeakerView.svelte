<!-- What only the speaker sees: the notes, the schedule, the current step's answer, and what is next. -->
<script lang="ts">
  import type { Progress } from "../../course/lesson/lecture-context";
  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import { itemTitle, playlistTitle } from "../playlist/items";
  import { scheduleOf } from "../playlist/estimate-duration";
  import type { Playlist } from "../playlist/playlist-format";
  import Markdown from "../slides/Markdown.svelte";

  type Props = {
    current: () => { playlist: Playlist; at: number; progress: Progress | undefined };
    scenarios: readonly Article[];
    onmove: (by: 1 | -1) => void;
  };
  let { current, scenarios, onmove }: Props = $props();

  const { playlist, at, progress } = $derived(current());
  const item = $derived(playlist.items[at - 1]);
  const nextItem = $derived(playlist.items[at]);
  const index = $derived(
    progress?.outline.findIndex(({ step }) => step === progress.place.step) ?? -1,
  );
  const step = $derived(progress?.outline[index]);
  const next = $derived(
    progress?.outline[index + 1]?.title ??
      (nextItem ? itemTitle(nextItem, scenarios) : t("lecture.end")),
  );
</script>

<main class="speaker">
  <header class="playlist-row">
    <h1 class="playlist-grow" dir="auto">
      {item ? `${at}. ${itemTitle(item, scenarios)}` : playlistTitle(playlist)}
    </h1>
    {#if item}<span class="muted">{t("notes.schedule", scheduleOf(playlist, at - 1))}</span>{/if}
    <button class="button" onclick={() => onmove(-1)}>{t("lecture.back")}</button>
    <button class="button primary" onclick={() => onmove(1)}>{t("lecture.next")}</button>
  </header>
  <section class="playlist-card">
    <h2>{t("notes.title")}</h2>
    <Markdown text={item?.notes ?? t(at === 0 ? "notes.about" : "notes.none")} />
  </section>
  <section class="playlist-card">
    {#if step}
      <h2>{step.title}</h2>
      <p>{step.text}</p>
      {#if step.explanation}
        <h3>{t("notes.answer")}</h3>
        <p class="slide-plain">{step.explanation}</p>
      {/if}
    {:else if item?.markdown}
      <Markdown text={item.text ?? ""} />
    {/if}
    <p class="muted">{t("notes.next", { title: next })}</p>
  </section>
</main>
