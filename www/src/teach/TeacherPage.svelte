<!-- `#/learn/teach` with its `add/RUN`, `edit/DRAFT[/homework]` and `notes/NAME`, and `#/learn/handout/NAME`. -->
<script lang="ts">
  import { droppedIn, parseLinkQuery } from "../engine/model/storage/share-link-query";
  import { t } from "../i18n/t.svelte";
  import "../manual/reference.css";
  import { sweepIn, withSweep } from "../lab/what-if/sweep-query";
  import { loadScenarioTexts } from "../manual/load-scenario-texts";
  import { loadArticles } from "../manual/texts";
  import Lazy from "../ui/Lazy.svelte";
  import type { Settings } from "../ui/settings.svelte";
  import { isStudentCopy } from "../ui/single-file";
  import Styled from "../ui/Styled.svelte";
  import Handout from "./Handout.svelte";
  import Hub from "./Hub.svelte";
  import { findRunLinks, type Item } from "./playlist/playlist-format";
  import PrintedNotes from "./PrintedNotes.svelte";
  import { loadReadyTexts } from "./ready/lectures";
  import Resources from "./Resources.svelte";
  import styles from "./teacher.css?url";

  /** `path` is the part of the route after `#/learn/`. */
  let { settings, path }: { settings: Settings; path: string } = $props();

  const [section, action = "", name = "", part] = $derived(path.split("/"));
  const page = $derived.by(() => {
    if (section === "handout") return "handout";
    return action === "notes" ? "notes" : "teach";
  });
  const adding = $derived.by((): Item | undefined => {
    const [source] = action === "add" ? findRunLinks(name) : [];
    const title = parseLinkQuery(window.location.hash).title ?? "";
    if (source === undefined) return undefined;
    const { hash } = window.location;
    const dropped = droppedIn(hash);
    return {
      is: "run",
      title,
      source: withSweep(source, sweepIn(hash)),
      ...(dropped && { dropped }),
    };
  });

  $effect(() => {
    void path;
    window.scrollTo(0, 0);
  });
</script>

<Lazy load={loadReadyTexts}>
  <Styled href={styles}>
    {#if isStudentCopy() && page !== "handout"}
      <h1>{t("ref.teach")}</h1>
      <p role="alert">{t("hub.studentCopy")}</p>
    {:else if action === "edit"}
      <Lazy
        load={() => Promise.all([import("./editor/PlaylistEditor.svelte"), loadScenarioTexts()])}
      >
        {#snippet children([{ default: PlaylistEditor }, scenarios])}
          {#key path}
            <PlaylistEditor {settings} {name} isHomework={part === "homework"} {scenarios} />
          {/key}
        {/snippet}
      </Lazy>
    {:else}
      <div class="ref" data-page={page}>
        <header>
          <h1>{t(`ref.${page}`)}</h1>
          <p class="muted">{t(`ref.${page}.about`)}</p>
        </header>
        {#if page === "handout"}
          <Lazy
            load={() =>
              Promise.all([
                loadArticles("summary"),
                isStudentCopy() ? [] : loadArticles("exercises"),
              ])
            }
          >
            {#snippet children([summary, exercises])}
              <Handout name={action} {summary} {exercises} />
            {/snippet}
          </Lazy>
        {:else if page === "notes"}
          <Lazy load={() => Promise.all([loadScenarioTexts(), loadArticles("exercises")])}>
            {#snippet children([scenarios, exercises])}
              <PrintedNotes {name} {scenarios} {exercises} />
            {/snippet}
          </Lazy>
        {:else}
          <Hub {adding} />
          <Resources />
        {/if}
      </div>
    {/if}
  </Styled>
</Lazy>
