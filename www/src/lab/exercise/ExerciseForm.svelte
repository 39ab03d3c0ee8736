<!-- The author's form: title, question and answer, with the computed answer and the link. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { shorten } from "../../engine/model/shorten";
  import type { Exercise } from "../../engine/types";
  import {
    addToPlaylistAddress,
    LINK_TITLE_MAX,
  } from "../../engine/model/storage/share-link-query";
  import { t } from "../../i18n/t.svelte";
  import LinkField from "../../ui/LinkField.svelte";
  import { isHosted, linkTo } from "../../ui/share-link-and-embed-code";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import { type Kind, QUESTION_MAX, type Settings, SUBJECTS, TITLE_MAX } from "./script-lines";
  import { labelOf, promptOf } from "./wording";

  type Props = {
    settings: Settings;
    onchange: (settings: Settings) => void;
    /** Null while it is computed, or the reason why it cannot be. */
    preview: Exercise | string | null;
    servers: readonly string[];
    clients: readonly string[];
    paxos: boolean;
    primary: boolean;
    /** The list that chooses where the link opens. */
    position: Snippet;
  };
  let { settings, onchange, preview, servers, clients, paxos, primary, position }: Props = $props();

  const exercise = $derived(typeof preview === "string" ? null : preview);
  const subject = $derived(SUBJECTS[settings.kind]);
  const subjects = $derived({ server: servers, client: clients, path: ["/a"] });

  const kinds = $derived(
    (Object.keys(SUBJECTS) as Kind[]).filter((kind) => {
      if (kind === settings.kind || kind === "open") return true;
      const needs = SUBJECTS[kind];
      return kind !== "predict" && paxos === (kind === "chosen") && (!needs || subjects[needs][0]);
    }),
  );

  const set = (changes: Partial<Settings>): void => onchange({ ...settings, ...changes });

  function chooseKind(kind: Kind): void {
    const needs = SUBJECTS[kind];
    const first = needs === null ? "" : (subjects[needs][0] ?? "");
    set({ kind, subject: needs && needs === subject ? settings.subject : first });
  }
</script>

<div class="form grid-column">
  <label class="field">
    {t("exercise.form.title")}
    <input
      dir="auto"
      maxlength={TITLE_MAX}
      value={settings.title}
      oninput={({ currentTarget }) => set({ title: currentTarget.value })}
    />
  </label>
  <label class="field">
    {t("exercise.form.question")}
    <textarea
      dir="auto"
      rows="2"
      maxlength={QUESTION_MAX}
      placeholder={exercise ? promptOf(exercise) : ""}
      value={settings.question}
      oninput={({ currentTarget }) => set({ question: currentTarget.value })}
    ></textarea>
  </label>
  {#if settings.question.length >= QUESTION_MAX}
    <p class="text-danger" role="alert">{t("exercise.form.limit", { limit: QUESTION_MAX })}</p>
  {/if}
  <div class="row">
    <label class="field">
      {t("exercise.form.kind")}
      <select
        value={settings.kind}
        onchange={({ currentTarget }) => chooseKind(currentTarget.value as Kind)}
      >
        {#each kinds as kind (kind)}
          <option value={kind}>
            {t(`exercise.kind.${kind}`)}
          </option>
        {/each}
      </select>
    </label>
    {#if subject}
      <label class="field subject">
        {t(`exercise.form.${subject}`)}
        {#if subject === "path"}
          <input
            class="mono"
            autocapitalize="none"
            value={settings.subject}
            oninput={({ currentTarget }) => set({ subject: currentTarget.value })}
          />
        {:else}
          <select
            value={settings.subject}
            onchange={({ currentTarget }) => set({ subject: currentTarget.value })}
          >
            {#each subjects[subject] as name (name)}
              <option value={name}>{subject === "server" ? `S${name}` : name}</option>
            {/each}
          </select>
        {/if}
      </label>
    {/if}
  </div>
  <label class="field">{t("exercise.form.opensAt")}{@render position()}</label>
  <label class="checkbox">
    <input
      type="checkbox"
      checked={settings.hidden}
      onchange={({ currentTarget }) => set({ hidden: currentTarget.checked })}
    />
    <span>
      <b>{t("exercise.form.hide")}</b> <small class="muted">{t("exercise.form.hideNote")}</small>
    </span>
  </label>
  <p class="answer" role="status">
    {#if typeof preview === "string"}
      <span class="text-danger">{preview}</span>
    {:else if exercise && exercise.answer !== null}
      {t("exercise.form.answer", { correct: labelOf(exercise, exercise.answer) })}
      {#if exercise.reasons.length === 0}{t("exercise.form.unchanged")}{/if}
    {:else if exercise?.query}
      <span class="text-danger">{t("exercise.form.noAnswer")}</span>
    {/if}
  </p>
  <SaveAsHtml
    hash={exercise?.link ?? null}
    title={settings.title}
    kind="exercise"
    forStudents
    primary={primary && !isHosted()}
  />
  <p class="muted">{t(isHosted() ? "share.html.about" : "share.local")}</p>
  <LinkField
    label={t("exercise.form.link")}
    value={exercise ? linkTo(exercise.link) : ""}
    action={t("share.copyLink")}
    {primary}
  />
  <p class="muted">
    {t("exercise.form.note")}
    {#if exercise}
      <a href={linkTo(exercise.link)} target="_blank" rel="noopener">
        {t("exercise.form.preview")}
      </a>
      ·
      <a
        href={linkTo(
          addToPlaylistAddress(
            exercise.link,
            settings.title || shorten(settings.question, LINK_TITLE_MAX),
          ),
        )}
        target="_blank"
        rel="noopener"
      >
        {t("exercise.form.assign")}
      </a>
    {/if}
  </p>
</div>

<style>
  .form {
    gap: 0.625rem;
  }

  .row {
    display: flex;
    gap: 0.5rem;
  }

  .row .field {
    flex: 2;
    min-width: 0;
  }

  .row .subject {
    flex: 1;
  }

  textarea {
    resize: vertical;
  }

  small {
    display: block;
    font-size: var(--t-12);
    line-height: 1.35;
  }

  p {
    font-size: var(--t-13);
    overflow-wrap: anywhere;
  }

  .answer {
    min-height: calc(1em * var(--line-height));
    font-weight: 600;
  }
</style>
