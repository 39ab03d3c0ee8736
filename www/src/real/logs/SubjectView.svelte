<!-- The selected incident or finding: its chart, what happened, why, and what to do. -->
<script lang="ts">
  import { cardOf, isLesson } from "../../course/lesson/catalogue";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import ReplayButton from "./ReplayButton.svelte";
  import Roles from "./Roles.svelte";
  import { logs, type Subject } from "./state.svelte";
  import type { Finding, Summary } from "./types";
  import { occurrencesOf, paragraph, partOf, placeOf, sentence } from "./wording";

  type Props = { summary: Summary; subject: Subject; onlines: () => Promise<void> };
  let { summary, subject, onlines }: Props = $props();

  const { incident, finding, evidence, row, replay } = $derived(subject);
  const described = $derived(
    finding ? paragraph([partOf(finding, "title"), partOf(finding, "text")]) : "",
  );
  // The effect continues the title, which the list may have scrolled out of view.
  const effect = $derived(
    incident ? paragraph([incident.title, ...incident.effect].map(sentence)) : described,
  );
  const cause = $derived(incident ? described : "");
  const advice = $derived(
    paragraph((incident?.advice ?? (finding ? [finding.next] : [])).map(sentence)),
  );
  const related = $derived(
    incident?.findings.flatMap((index) => summary.findings[index] ?? []) ?? [],
  );
  const lesson = $derived((incident ?? finding)?.lesson ?? "");

  let section = $state<HTMLElement>();

  export function focus(): void {
    section?.focus();
  }

  /** In a narrow window, the explanation is below the list and would change unseen. */
  export function reveal(): void {
    const top = section?.getBoundingClientRect().top ?? 0;
    if (top < 0 || top > innerHeight / 2) section?.scrollIntoView();
  }
</script>

{#snippet quote()}
  <div class="reader-quote">
    <small>{placeOf(row, logs.files)}</small>
    <code>{row.message}</code>
    <button
      class="plain-button reader-link"
      onclick={() => logs.openEvidence(evidence, row.position).then(onlines)}
    >
      {t("reader.more", { count: evidence.length - 1 })}
    </button>
  </div>
{/snippet}

{#snippet consequence(one: Finding)}
  <li>
    <p><b>{partOf(one, "title")}</b> {partOf(one, "text")}</p>
    <p class="reader-bar">
      <span class="muted">{occurrencesOf(one)}</span>
      <button
        class="plain-button reader-link"
        onclick={() => logs.openEvidence(one.evidence, one.position).then(onlines)}
      >
        {t("reader.evidence", { count: one.evidence.length })}
      </button>
    </p>
  </li>
{/snippet}

<section
  bind:this={section}
  class="reader-card reader-subject"
  tabindex="-1"
  aria-label={t("reader.subject")}
>
  {#if logs.moment?.spans.length}<Roles moment={logs.moment} {incident} {onlines} />{/if}
  <div class="reader-part">
    <p><b>{t("reader.effect")}</b> {effect}</p>
    {#if !cause}{@render quote()}{/if}
  </div>
  {#if cause}
    <div class="reader-part">
      <p><b>{t("reader.cause")}</b> {cause}</p>
      {@render quote()}
    </div>
  {/if}
  {#if advice}
    <p class="reader-part"><b>{t("reader.advice")}</b> {advice}</p>
  {/if}
  {#key subject}
    {#if related.length > 0}
      <details>
        <summary>{t("reader.related", { count: related.length })}</summary>
        <ul class="plain-list">
          {#each related as one (one)}{@render consequence(one)}{/each}
        </ul>
      </details>
    {/if}
    <div class="reader-part reader-bar reader-actions">
      {#if replay}<ReplayButton {replay} isPrimary />{/if}
      {#if isLesson(lesson)}
        <a href="#/lesson/{lesson}">
          {t("reader.lesson", { title: cardOf(lesson).title[currentLanguage()] })}
        </a>
      {/if}
    </div>
  {/key}
</section>
