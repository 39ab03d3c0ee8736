<!-- A student's page of an assignment. It asks for the id that selects the student's variants. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";

  import { firstAnswer } from "../../lab/exercise/saved-answers";
  import { t } from "../../i18n/t.svelte";
  import { shorten } from "../../engine/model/shorten";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import type { Article } from "../../manual/texts";
  import SiteHeader from "../../ui/SiteHeader.svelte";
  import LoadError from "../../ui/LoadError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import { NAME_MAX, normalizeId } from "../playlist/hand-in-code";
  import { playlistTitle } from "../playlist/items";
  import { idOf, originOf, type Playlist } from "../playlist/playlist-format";
  import {
    lastStudent,
    rememberStudent,
    AnswerSheet,
    type Student,
  } from "../playlist/answer-sheet";
  import { VariantSolver } from "../playlist/variant-solver";
  import Worksheet from "./Worksheet.svelte";

  type Props = { settings: Settings; playlist: Playlist; scenarios: readonly Article[] };
  let { settings, playlist, scenarios }: Props = $props();

  const assignment = untrack(() => idOf(playlist));
  const origin = untrack(() => originOf(playlist));
  const client = spareCore();
  onDestroy(() => client.close());
  const solver = new VariantSolver(client);

  const last = lastStudent(origin);
  let id = $state(last?.id ?? "");
  let name = $state(last?.name ?? "");
  let student = $state.raw(last);

  async function openSheet(student: Student): Promise<AnswerSheet> {
    const saved = new AnswerSheet(assignment, student, []);
    const answersTo = (item: number) => [saved.answer(item)];
    const variants = await solver.variantsOf(playlist, student.id, answersTo);
    const sheet = new AnswerSheet(assignment, student, variants, playlist.withheld);
    sheet.continueFromLastVersion(playlist);

    // An exercise link may have been answered before the student chose to hand it in.
    const address = playlist.title === "" && sheet.variants[0]?.questions[0]?.address;
    const earlier = address && playlist.items.length === 1 ? firstAnswer(address) : null;
    if (typeof earlier === "string" && sheet.isPending(0)) sheet.choose(0, 0, earlier);
    return sheet;
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    id = normalizeId(id);
    if (id === "") return;
    // The worksheet keeps its position in the history entry. Another student starts at item 1.
    if (id !== lastStudent(origin)?.id) window.history.replaceState(null, "");
    student = { id, name: name.replace(/\s+/g, " ").trim() };
    rememberStudent(origin, student);
  }
</script>

<div class="playlist-page playlist-assignment">
  <SiteHeader {settings} place={{ kind: "assignment", address: window.location.hash }}>
    <h1 class="page-title" dir="auto">{playlistTitle({ ...playlist, use: "assignment" })}</h1>
    {#snippet tools()}
      {#if student}
        <button class="button quiet" onclick={() => (student = null)}>
          {t("assignment.change", { id: shorten(student.id, 14) })}
        </button>
      {/if}
    {/snippet}
  </SiteHeader>
  <main>
    {#if student}
      {#await openSheet(student)}
        <p class="playlist-slide muted" role="status">{t("playlist.loading")}</p>
      {:then sheet}
        <Worksheet {settings} {playlist} {scenarios} {sheet} />
      {:catch}
        <LoadError />
      {/await}
    {:else}
      <form
        class="playlist-card playlist-narrow"
        {@attach markAncestor(".playlist-assignment", "card")}
        {onsubmit}
      >
        <h2>{t("assignment.who")}</h2>
        <p>{t("assignment.about")}</p>
        <p>{t(playlist.withheld ? "assignment.withheld" : "assignment.firstCounts")}</p>
        <label class="field">
          {t("assignment.id")}<input
            required
            maxlength={NAME_MAX}
            autocomplete="off"
            bind:value={id}
          />
        </label>
        <label class="field">
          {t("assignment.name")}<input maxlength={NAME_MAX} autocomplete="name" bind:value={name} />
        </label>
        <button class="button large primary">{t("assignment.start")}</button>
        <p class="muted">{t("assignment.private")}</p>
      </form>
    {/if}
  </main>
</div>
