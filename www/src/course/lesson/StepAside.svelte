<!-- What stands beside a step's picture: the task, a Stat, tables, code, or the closing summary. -->
<script lang="ts">
  import type { Snippet as SvelteSnippet } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import Blocks from "./Blocks.svelte";
  import type { Lesson } from "./lesson.svelte";
  import Paragraphs from "./Paragraphs.svelte";
  import ApiSnippet from "./ApiSnippet.svelte";
  import StatCard from "./StatCard.svelte";
  import { END } from "./steps";
  import TaskPanel from "./TaskPanel.svelte";
  import { type Passage, replyOf, type Section } from "./parse-text";

  type Props = {
    lab: LabWith<"refuse">;
    lesson: Lesson;
    /** The step's section and the passage to show, in the user's language. */
    section: Section;
    passage: Passage;
    ending?: SvelteSnippet<[notes: SvelteSnippet]> | undefined;
    /** True if the lesson's row of buttons has the task's hints. */
    briefTask: boolean;
  };
  let { lab, lesson, section, passage, ending, briefTask }: Props = $props();

  const { fill } = $derived(lesson);
  const { znode, code } = $derived(lesson.passage);
  const exam = $derived(replyOf(section, "exam"));
  const isUnfolded = $derived(lesson.revealed !== null);

  function scrollToNotes(notes: HTMLElement): void {
    if (isUnfolded) notes.scrollIntoView({ block: "start" });
  }
</script>

{#if lesson.mode === "task" && lesson.attempt}
  {#key lesson.attempt}
    <TaskPanel
      {lab}
      attempt={lesson.attempt}
      {section}
      brief={briefTask}
      onsolution={() => void lesson.showSolution()}
    />
  {/key}
{/if}
{#if znode}<StatCard {lab} path={fill(znode.path)} fields={znode.fields} />{/if}
{#if ending && section.name === END}
  {@render ending(foldedNotes)}
{:else}
  {@render details()}
  {#if exam}
    <section data-exam>
      <h3 class="muted">{t("lesson.exam")}</h3>
      {@render notes(exam)}
    </section>
  {/if}
{/if}

{#snippet details()}
  <Blocks blocks={passage.blocks} {fill} {isUnfolded} />
  {#if code}<ApiSnippet name={code} />{/if}
{/snippet}

{#snippet notes({ body, blocks }: Passage)}
  <div><Paragraphs text={body} /></div>
  <Blocks {blocks} {fill} {isUnfolded} />
{/snippet}

{#snippet foldedNotes()}
  <details data-exam open={isUnfolded} {@attach scrollToNotes}>
    <summary>{t("lesson.exam")}</summary>
    <section>
      {#if exam}{@render notes(exam)}{/if}
      {@render details()}
    </section>
  </details>
{/snippet}

<style>
  summary {
    padding-block: 0.3125rem;
    font-size: var(--t-14);
    font-weight: 650;
    cursor: pointer;
  }

  details > section {
    grid-template-columns: minmax(0, 1fr);
    margin-block: 0.25rem 0.75rem;
  }

  section {
    display: grid;
    gap: 0.5rem;
    padding: 1em 1.25em;
    border: 1.5px solid var(--text);
    border-radius: var(--r-l);
    background: var(--surface);
    box-shadow: 0 0.1875rem 0 var(--text);
  }
</style>
