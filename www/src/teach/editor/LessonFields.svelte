<!-- The steps of a lesson in the editor: their range and, in a lecture, their wording. -->
<script lang="ts">
  import { plainText, replyOf, sectionOf } from "../../course/lesson/parse-text";
  import type { LessonContent } from "../../course/lesson/steps";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { estimateMinutes, stepMinutes } from "../playlist/estimate-duration";
  import { stepsOf } from "../playlist/items";
  import { type Item, type ShownStep, TEXT_MAX, type Use } from "../playlist/playlist-format";

  type LessonItem = Item & { is: "lesson" };
  type Props = {
    item: LessonItem;
    content: LessonContent;
    use: Use;
    onchange: (item: Item) => void;
  };
  let { item, content, use, onchange }: Props = $props();

  const { steps, texts } = $derived(content);
  const names = $derived(steps.map(({ name }) => name));
  const range = $derived({ from: item.from ?? names[0] ?? "", to: item.to ?? names.at(-1) ?? "" });
  const inRange = $derived(stepsOf(steps, range));
  const shown: readonly ShownStep[] = $derived(item.steps ?? inRange.map(({ name }) => ({ name })));
  const shownCount = $derived(stepsOf(steps, item).length);

  const sectionFor = (name: string) => sectionOf(texts[currentLanguage()], name);
  const titleOf = (name: string): string =>
    `${names.indexOf(name) + 1}. ${plainText(sectionFor(name)?.heading ?? "")}`;

  function estimate(lesson: LessonItem): number {
    const included = stepsOf(steps, lesson);
    if (use === "lecture") return stepMinutes(included);
    return estimateMinutes(lesson, included.length / steps.length);
  }

  /** The minutes follow the steps, unless the teacher has planned others. */
  function change(changes: Partial<LessonItem>): void {
    const changed = { ...item, ...changes };
    const isEstimated = item.minutes === undefined || item.minutes === estimate(item);
    onchange(isEstimated ? { ...changed, minutes: estimate(changed) } : changed);
  }

  /** Steps that enter the range are shown, and so is the step at its new end. */
  function setRange(end: "from" | "to", name: string): void {
    if (!item.steps) return change({ [end]: name });
    const added = stepsOf(steps, { ...range, [end]: name })
      .filter((step) => step.name === name || !inRange.includes(step))
      .filter((step) => !shown.some((one) => one.name === step.name))
      .map((step) => ({ name: step.name }));
    change({ [end]: name, steps: [...shown, ...added] });
  }

  function setShown(name: string, isShown: boolean): void {
    const others = shown.filter((step) => step.name !== name);
    change({ steps: isShown ? [...others, { name }] : others });
  }

  function setWording(name: string, field: "text" | "answer", value: string): void {
    const reworded = shown.map((step) => (step.name === name ? { ...step, [field]: value } : step));
    onchange({ ...item, steps: reworded });
  }
</script>

{#snippet wording(step: ShownStep, field: "text" | "answer", original: string)}
  <label class="field">
    {t(`playlist.step.${field}`)}
    <textarea
      dir="auto"
      rows="2"
      maxlength={TEXT_MAX}
      placeholder={plainText(original)}
      value={step[field] ?? ""}
      oninput={({ currentTarget }) => setWording(step.name, field, currentTarget.value)}
    ></textarea>
  </label>
{/snippet}

{#each ["from", "to"] as const as end (end)}
  <label class="field">
    {t(`playlist.field.${end}`)}
    <select value={range[end]} onchange={({ currentTarget }) => setRange(end, currentTarget.value)}>
      {#each names as name, at (name)}
        <option
          value={name}
          disabled={end === "from" ? at > names.indexOf(range.to) : at < names.indexOf(range.from)}
        >
          {titleOf(name)}
        </option>
      {/each}
    </select>
  </label>
{/each}
{#if use === "lecture"}
  <details>
    <summary>{t("playlist.steps")}</summary>
    <div class="playlist-stack">
      <p class="muted">{t("playlist.steps.about")}</p>
      {#each inRange as { name } (name)}
        {const step = $derived(shown.find((one) => one.name === name))}
        {const why = $derived(replyOf(sectionFor(name), "why"))}
        <div class="playlist-stack" role="group" aria-label={titleOf(name)}>
          <label class="checkbox">
            <input
              type="checkbox"
              checked={step !== undefined}
              disabled={step !== undefined && shownCount === 1}
              onchange={({ currentTarget }) => setShown(name, currentTarget.checked)}
            />
            <b>{titleOf(name)}</b>
          </label>
          {#if step}
            {@render wording(step, "text", sectionFor(name)?.body ?? "")}
            {#if why}{@render wording(step, "answer", why.body)}{/if}
          {/if}
        </div>
      {/each}
    </div>
  </details>
{/if}
