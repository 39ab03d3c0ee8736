<!-- The settings of one item in the editor. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { isLesson, loadLesson } from "../../course/lesson/catalogue";
  import { sweepIn } from "../../lab/what-if/sweep-query";
  import Lazy from "../../ui/Lazy.svelte";
  import { MARKDOWN_MAX } from "../slides/markdown";
  import { itemAddress } from "../playlist/items";
  import { itemMinutes } from "../playlist/estimate-duration";
  import { isRunLink, type Item, TEXT_MAX, TITLE_MAX, type Use } from "../playlist/playlist-format";
  import PointsField from "../playlist/PointsField.svelte";
  import LessonFields from "./LessonFields.svelte";
  import SlideFields from "./SlideFields.svelte";

  type Props = {
    item: Item;
    use: Use;
    onchange: (item: Item) => void;
    onbuild: (script: string) => void;
  };
  let { item, use, onchange, onbuild }: Props = $props();

  const MINUTES_MAX = 600;

  const set = (changes: object): void => onchange({ ...item, ...changes });
  const isText = $derived(item.is === "slide" || item.is === "question");
  const source = $derived(item.is === "run" && !sweepIn(item.source) ? item.source : null);
</script>

{#snippet option(field: "handout" | "join")}
  <label class="checkbox">
    <input
      type="checkbox"
      checked={item[field] === true}
      onchange={({ currentTarget }) => set({ [field]: currentTarget.checked || undefined })}
    />
    {t(`playlist.field.${field}`)}
  </label>
{/snippet}

<div class="playlist-stack">
  {#if "title" in item}
    <label class="field">
      {t(item.is === "question" ? "playlist.field.question" : "playlist.field.heading")}
      <input
        dir="auto"
        maxlength={TITLE_MAX}
        value={item.title}
        oninput={({ currentTarget }) => set({ title: currentTarget.value })}
      />
    </label>
  {/if}
  {#if item.is === "lesson"}
    {const { id } = $derived(item)}
    {const lesson = $derived(item)}
    {#if isLesson(id)}
      {#key id}
        <Lazy load={() => loadLesson(id)}>
          {#snippet children(content)}
            <LessonFields item={lesson} {content} {use} {onchange} />
          {/snippet}
        </Lazy>
      {/key}
    {/if}
  {/if}
  {#if use === "lecture" && source !== null}
    {#key source}
      <Lazy load={() => import("./RunFields.svelte")}>
        {#snippet children({ default: RunFields })}
          <RunFields
            {source}
            bind:dropped={() => item.dropped ?? [], (dropped) => set({ dropped })}
          />
        {/snippet}
      </Lazy>
    {/key}
  {/if}
  <label class="field">
    {t(isText ? "playlist.field.text" : "playlist.field.note")}
    <textarea
      dir="auto"
      rows={isText ? 5 : 1}
      maxlength={TEXT_MAX}
      value={item.text ?? ""}
      oninput={({ currentTarget }) => set({ text: currentTarget.value || undefined })}
    ></textarea>
  </label>
  {#if item.is === "slide" || item.is === "question"}<SlideFields {item} {set} />{/if}
  {#if use === "lecture" || item.is === "question" || item.is === "run"}
    <label class="field">
      {t(use === "lecture" ? "playlist.field.notes" : "playlist.field.model")}
      <textarea
        dir="auto"
        rows={item.notes ? 6 : 2}
        maxlength={MARKDOWN_MAX}
        value={item.notes ?? ""}
        oninput={({ currentTarget }) => set({ notes: currentTarget.value || undefined })}
      ></textarea>
    </label>
    {#if use === "lecture" && isText}
      {@render option("handout")}
    {/if}
    {#if use === "lecture" && itemAddress(item)}
      {@render option("join")}
    {/if}
  {/if}
  <div class="playlist-row playlist-form">
    <label class="field">
      {t("playlist.field.minutes")}
      <input
        type="number"
        min="0"
        max={MINUTES_MAX}
        value={itemMinutes(item)}
        onchange={({ currentTarget: { valueAsNumber: minutes } }) =>
          set({ minutes: minutes >= 0 ? Math.min(minutes, MINUTES_MAX) : undefined })
        }
      />
    </label>
    {#if ["lesson", "problem", "run", "question"].includes(item.is)}
      <PointsField
        label={t("assignment.points")}
        value={item.points}
        fallback={item.is === "question" ? 0 : 1}
        onchange={(points) => set({ points })}
      />
    {/if}
    {#if source !== null && !isRunLink(source)}
      <button class="button" onclick={() => onbuild(source)}>{t("playlist.own.edit")}</button>
    {/if}
  </div>
</div>
