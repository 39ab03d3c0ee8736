<!-- Plays a student's variant of an item, and records the choices. Create a new one for each item. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import ItemPlayer from "../playlist/ItemPlayer.svelte";
  import type { Item } from "../playlist/playlist-format";
  import type { AnswerSheet } from "../playlist/answer-sheet";

  type Props = {
    settings: Settings;
    sheet: AnswerSheet;
    item: Item;
    index: number;
    ondone: () => void;
    /** Called if a run turns out to be a story. */
    onstory: () => void;
  };
  let { settings, sheet, item, index, ondone, onstory }: Props = $props();

  const given = untrack(() => sheet.givenChoices(index));
  const variant = $derived(sheet.variants[index]);
  const first = $derived(variant?.questions[0]);
  const { choices } = $derived(sheet.answer(index));
  const { withholds } = $derived(sheet);

  const onchoose = (question: number, choice: string): void =>
    sheet.choose(index, question, choice);
</script>

{#if !variant}
  <p class="playlist-slide" role="alert">{t("playlist.unknownItem")}</p>
{:else if variant.drill}
  <div class="playlist-item" data-item={item.is} tabindex="-1">
    <LazyComponent
      load={() => import("./SituationPlayer.svelte")}
      {...variant.drill}
      {choices}
      {withholds}
      {onchoose}
      {ondone}
    />
  </div>
{:else if withholds && item.is === "run" && (first || variant.isOpen)}
  {const { source } = $derived(item)}
  <div class="playlist-item" data-item={item.is} tabindex="-1">
    <LazyComponent
      load={() => import("./WithheldExercise.svelte")}
      {settings}
      {source}
      choice={choices[0] ?? null}
      onchoose={(choice) => onchoose(0, choice)}
    />
  </div>
{:else}
  <ItemPlayer
    {settings}
    item={withholds && first && item.is === "lesson" ? { ...item, to: first.name } : item}
    seed={variant.seed}
    {given}
    withheld={withholds ? { choice: given[0] ?? null } : undefined}
    {onchoose}
    onnext={ondone}
    {onstory}
    onskip={withholds ? undefined : (question) => onchoose(question, "")}
  >
    {#snippet onward()}{/snippet}
  </ItemPlayer>
{/if}
