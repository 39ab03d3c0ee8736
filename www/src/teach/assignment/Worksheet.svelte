<!-- The items of an assignment for one student, and the hand-in code after the last. -->
<script lang="ts">
  import { tick } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import CopyField from "../../ui/CopyField.svelte";
  import { download, fileName } from "../../ui/download";
  import Icon from "../../ui/Icon.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import { encodeHandIn, REASON_MAX } from "../playlist/hand-in-code";
  import { isStory, itemTitle } from "../playlist/items";
  import KeyForm from "../playlist/KeyForm.svelte";
  import { markOf, repliesOf, roundPoints, weightOf } from "../playlist/mark-answer";
  import type { Playlist } from "../playlist/playlist-format";
  import type { AnswerSheet } from "../playlist/answer-sheet";
  import SheetItem from "./SheetItem.svelte";
  import { hasUnsaved } from "../playlist/cross-tab-storage.svelte";
  import { answeredVariant } from "../playlist/variant-solver";

  type Props = {
    settings: Settings;
    playlist: Playlist;
    scenarios: readonly Article[];
    sheet: AnswerSheet;
  };
  let { settings, playlist, scenarios, sheet }: Props = $props();
  let nav = $state<HTMLElement>();

  /** The field counts down its last characters. */
  const COUNTED_FROM = 500;

  const { items } = $derived(playlist);
  const saved: unknown = window.history.state;

  let at = $state(typeof saved === "number" ? saved : 0);
  /** Counts the changes that other tabs have made to the open item. */
  let changes = $state(0);
  /** The last item whose run has turned out to be a story, which has its own main button. */
  let ownStoryAt = $state<number>();

  const item = $derived(items[at]);
  const variant = $derived(sheet.variants[at] ?? null);
  const handIn = $derived(sheet.handIn);
  const marks = $derived(
    handIn.answers.map((one, index) => markOf(one, sheet.variants[index] ?? null)),
  );
  const weights = $derived(items.map((one, index) => weightOf(one, sheet.variants[index])));
  const pending = $derived([...items.keys()].filter((index) => sheet.isPending(index)));

  const reasonKind = $derived.by(() => {
    if (variant?.isOpen) return "text";
    if (sheet.withholds) return "reason.open";
    if (!sheet.isRevealed(at)) return "reason";
    const { reason, isLate } = sheet.answer(at);
    return isLate || reason.trim() === "" ? "reason.late" : "reason.final";
  });

  function onstorage({ key }: StorageEvent): void {
    if (key === sheet.key(at, "choices")) changes += 1;
  }

  function go(to: number): void {
    at = to;
    window.history.replaceState(to, "");
    window.scrollTo(0, 0);
    void tick().then(() =>
      nav?.parentElement
        ?.querySelector<HTMLElement>(".playlist-item, .playlist-narrow")
        ?.focus({ preventScroll: true }),
    );
  }

  function resultOf(index: number): string {
    const answer = sheet.answer(index);
    const mark = marks[index] ?? null;
    const variant = sheet.variants[index] ?? null;
    const count = weights[index] ?? 0;

    if (mark === "changed") return t("assignment.changed");
    const worth = count > 0 ? ` ${t("assignment.worth", { count })}` : "";
    if (variant?.isOpen)
      return t(sheet.isPending(index) ? "assignment.write" : "assignment.written") + worth;
    if (mark === null) return t("assignment.unmarked");
    if (answer.choices.length === 0)
      return t(sheet.withholds ? "assignment.changeable" : "assignment.unanswered") + worth;

    const replies = repliesOf(answer, variant);
    const points = roundPoints(mark * count);
    const all = answeredVariant(variant, answer.version)?.questions.length ?? 0;
    if (all > 1) {
      const progress = t("assignment.progress", { done: replies.length, all });
      return sheet.withholds
        ? progress
        : t("assignment.progress.points", { progress, points, count });
    }

    const given = replies[0]?.given ?? "–";
    const recorded = t("assignment.given", { given });
    if (sheet.withholds) return recorded;
    if (playlist.withheld)
      return t("assignment.progress.points", { progress: recorded, points, count });
    return t("assignment.result", { given, points, count });
  }

  /** Adds up a share of each item's weight. */
  const sumOf = (shares: readonly (number | boolean)[]): number =>
    roundPoints(weights.reduce((sum, weight, index) => sum + weight * Number(shares[index]), 0));
</script>

<svelte:window {onstorage} />

<nav class="playlist-row" bind:this={nav} aria-label={t("playlist.items")}>
  {#each items as one, index (index)}
    <button
      class="button"
      aria-pressed={index === at}
      title={itemTitle(one, scenarios)}
      onclick={() => go(index)}
    >
      {index + 1}
      {#if !pending.includes(index) && (marks[index] !== null || sheet.variants[index]?.isOpen)}
        <span class="muted">{t("assignment.answered")}</span>
      {/if}
    </button>
  {/each}
  <button class="button" aria-pressed={!item} onclick={() => go(items.length)}>
    {t("assignment.handIn")}
  </button>
</nav>
{#if hasUnsaved()}<p class="text-danger" role="alert">{t("assignment.unsaved")}</p>{/if}
{#if item}
  {#if item.text && item.is !== "slide" && item.is !== "question"}
    <p class="playlist-note" dir="auto">{item.text}</p>
  {/if}
  {#key `${at} ${changes} ${sheet.withholds}`}
    <SheetItem
      {settings}
      {sheet}
      {item}
      index={at}
      ondone={() => go(at + 1)}
      onstory={() => (ownStoryAt = at)}
    />
  {/key}
  <div class="playlist-reply">
    <p role="status" data-result>{resultOf(at)}</p>
    {#if marks[at] !== null || variant?.isOpen}
      {const left = $derived(REASON_MAX - (handIn.answers[at]?.reason.length ?? 0))}
      <label class="field">
        <span>
          {t(`assignment.${reasonKind}`, { max: REASON_MAX })}
          {#if left <= COUNTED_FROM}
            <span class="muted">
              {t("assignment.left", { count: left })}
            </span>
          {/if}
        </span>
        <textarea
          dir="auto"
          rows={item.is === "question" ? 5 : 1}
          maxlength={REASON_MAX}
          readonly={reasonKind === "reason.final"}
          value={handIn.answers[at]?.reason}
          oninput={({ currentTarget }) => sheet.setReason(at, currentTarget.value)}
        ></textarea>
      </label>
    {/if}
    <button
      class={[
        "button large",
        { primary: !pending.includes(at) && !isStory(item) && ownStoryAt !== at },
      ]}
      onclick={() => go(at + 1)}
    >
      {t(at + 1 < items.length ? "playlist.next" : "assignment.finish")}<Icon
        name="forward"
        size={16}
      />
    </button>
  </div>
{:else}
  {const code = $derived(encodeHandIn(handIn))}
  {const of = $derived(sumOf(marks.map((mark) => mark !== null)))}
  {const written = $derived(sumOf(sheet.variants.map((one) => one?.isOpen === true)))}
  <section
    class="playlist-card playlist-narrow"
    {@attach markAncestor(".playlist-assignment", "card")}
    tabindex="-1"
  >
    <h2>{t("assignment.handIn")}</h2>
    {#if of > 0 && !sheet.withholds}
      {const points = $derived(marks.includes("changed") ? "?" : sumOf(marks.map(Number)))}
      <p data-total><b>{t("assignment.total", { points, of })}</b></p>
      {#if written > 0}<p>{t("assignment.total.written", { count: written })}</p>{/if}
    {/if}
    {#if pending.length > 0}
      <p class="text-danger">
        {t("assignment.pending", { items: pending.map((index) => String(index + 1)) })}
      </p>
    {/if}
    <p>{t("assignment.send")}</p>
    <CopyField label={t("assignment.code")} value={code} action={t("assignment.copy")} primary />
    <p>
      <button
        class="button"
        onclick={() =>
          download(
            fileName(`${handIn.student} ${playlist.title}`, "code.txt"),
            `${code}\n`,
            "text/plain",
          )
        }
      >
        <Icon name="download" size={16} />{t("playlist.save")}
      </button>
    </p>
    <ol class="plain-list playlist-list">
      {#each items as one, index (index)}
        {const own = $derived(sheet.variants[index] ?? null)}
        {const replies = $derived(repliesOf(sheet.answer(index), own))}
        <li>
          {#if own?.questions.length === 1}
            <p><b>{index + 1}.</b> <bdi>{replies[0]?.question ?? own.questions[0]?.text()}</bdi></p>
          {:else}
            <p><b>{index + 1}.</b> <bdi>{itemTitle(one, scenarios)}</bdi></p>
            {#if own?.isOpen}<small dir="auto">{sheet.answer(index).reason}</small>{/if}
            {#each replies as { question, given }, place (place)}
              <small>{question} <b>{given}</b></small>
            {/each}
          {/if}
          <small class="muted">
            {resultOf(index)}
          </small>
        </li>
      {/each}
    </ol>
    {#if playlist.withheld && sheet.withholds}
      <p class="muted">{t("assignment.withheld")}</p>
      <KeyForm owner="student" digest={playlist.withheld} />
    {/if}
  </section>
{/if}
