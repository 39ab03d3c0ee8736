<!-- The class's written answers to one item, each with a field for its points. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import type { Item } from "../playlist/playlist-format";
  import PointsField from "../playlist/PointsField.svelte";
  import { isEmbeddedImage } from "../slides/shrink-image";
  import { modelAnswer } from "./model-answer";
  import { pointsOf } from "./marks-csv";
  import { labelOf, type Member } from "./class-members";
  import type { Gradebook, ScoredStudent } from "./gradebook";

  type Props = {
    title: string;
    index: number;
    /** Their items have the same wording. */
    students: readonly (ScoredStudent & { member: Member; item: Item })[];
    gradebook: Gradebook;
  };
  let { title, index, students, gradebook }: Props = $props();

  let open = $state(false);

  const item = $derived(students[0]?.item);
  const notes = $derived(item?.notes);
  const prompt = $derived(students[0]?.items[index]?.variant?.prompt);
  const answered = $derived(students.filter(({ items }) => items[index]?.answer.reason));
  const hasNoWeight = $derived(answered.some(({ scores }) => scores[index]?.of === 0));
  const done = $derived(answered.filter(({ scores }) => scores[index]?.points !== null).length);

  const load = () => Promise.all([import("../slides/Markdown.svelte"), item && modelAnswer(item)]);
</script>

<details class="marking-written" bind:open>
  <summary>
    <bdi>{title}</bdi>
    <span class="muted">{t("mark.written", { done, all: answered.length })}</span>
  </summary>
  {#key notes}
    <Lazy {load}>
      {#snippet children([{ default: Markdown }, model])}
        <div class="playlist-stack marking-prompt">
          {#if item?.image && isEmbeddedImage(item.image)}
            <img src={item.image} alt={item.alt ?? ""} />
          {/if}
          {#if item?.markdown}
            <Markdown text={item.text ?? ""} />
          {:else if item?.text}
            <p dir="auto">
              {item.text}
            </p>
          {/if}
          {#if prompt}<p dir="auto">{prompt}</p>{/if}
          {#if model}
            <div><b>{t("mark.model")}</b><Markdown text={model} /></div>
          {:else}
            <p class="muted">{t("mark.model.none")}</p>
          {/if}
        </div>
      {/snippet}
    </Lazy>
  {/key}
  {#if open}
    {#if hasNoWeight}<p class="muted">{t("mark.written.noWeight")}</p>{/if}
    <ul class="plain-list playlist-list">
      {#each answered as one (one.member.keys[0])}
        {const max = $derived(one.scores[index]?.of ?? 0)}
        <li class="playlist-row">
          <div class="playlist-grow">
            <b dir="auto">{labelOf(one.member)}</b>
            <p dir="auto">{one.items[index]?.answer.reason}</p>
          </div>
          {#if max > 0}
            <PointsField
              label={t("mark.written.points", { student: one.member.id || one.member.name, max })}
              value={pointsOf(one.scores[index]) ?? undefined}
              {max}
              onchange={(points) => gradebook.award(one, index, points)}
            />
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
</details>
