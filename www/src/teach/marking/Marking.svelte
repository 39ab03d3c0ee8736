<!-- Reads a class's hand-in codes, and the answer codes of earlier releases, from text and files. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { FILE_SIZE_MAX } from "../../engine/model/storage/run-file";
  import { groupBy } from "../../engine/model/group-by";
  import {
    readStored,
    readText,
    writeStored,
    writeText,
  } from "../../engine/model/storage/browser-storage";
  import { t } from "../../i18n/t.svelte";
  import { loadScenarioTexts } from "../../manual/load-scenario-texts";
  import Lazy from "../../ui/Lazy.svelte";
  import Styled from "../../ui/Styled.svelte";
  import { restoreLecture } from "../playlist/assigned";
  import { assignedIds } from "../playlist/drafts";
  import FileButton from "../playlist/FileButton.svelte";
  import { tooLarge } from "../playlist/read-paste-or-file";
  import playlistStyles from "../playlist/playlist.css?url";
  import { findAssignments, TABLE_PREFIX, versionIds } from "./assignments";
  import { readDecisions } from "./decisions";
  import { restoreMarking } from "./marking-file";
  import ClassProgress from "./ClassProgress.svelte";
  import { readSubmissions } from "./read-submissions";
  import { ledgerOf } from "./class-ledger";
  import { loadReassignments } from "./reassignments";
  import { withDistinctNames } from "./same-file-name";
  import styles from "./marking.css?url";
  import RowLedger from "./RowLedger.svelte";
  import { appendRows, codesOf, type Row, rowsOf } from "./find-codes-in-rows";

  let { title }: { title: string } = $props();

  const TEXT_KEY = "zablab.codes";
  const FILES_KEY = "zablab.codes.files";

  let text = $state(readText("tab", TEXT_KEY) ?? "");
  let fileRows = $state.raw(
    readStored<Row[]>("tab", FILES_KEY, (rows) =>
      rows.every(({ findings }) => Array.isArray(findings)),
    ) ?? [],
  );
  let errors = $state.raw<readonly string[]>([]);
  let notes = $state.raw<readonly string[]>([]);
  let reading = $state(0);
  let field = $state<HTMLElement>();

  const rows = $derived(appendRows(rowsOf(text), fileRows));
  // Any entered point changes the storage. This text changes only if the class must be marked again.
  const stored = $derived(
    JSON.stringify([[...loadReassignments()], [...readDecisions(TABLE_PREFIX)], assignedIds()]),
  );
  const assignments = $derived.by(() => {
    void [stored, rows];
    return untrack(() => findAssignments(rows));
  });
  const ledger = $derived(ledgerOf(rows, untrack(loadReassignments), assignments.map(versionIds)));
  const { entries } = $derived(ledger);
  const codes = $derived(rows.flatMap(codesOf));
  const sheets = $derived.by(() => {
    const all = codes.flatMap((one) => (one.is === "sheet" ? one.code : []));
    return [...groupBy(all, (sheet) => JSON.stringify(sheet)).values()].flatMap(
      ([first]) => first ?? [],
    );
  });

  $effect(() => {
    for (const finding of rows.flatMap(({ findings }) => findings)) {
      if (finding.is === "playlist") untrack(() => restoreLecture(finding.playlist));
    }
  });

  function setText(changed: string): void {
    if (changed.length > FILE_SIZE_MAX) return void (errors = [tooLarge()]);
    text = changed;
    errors = writeText("tab", TEXT_KEY, changed) ? [] : [t("mark.unsaved")];
  }

  function setFileRows(rows: Row[], messages: readonly string[] = []): void {
    fileRows = rows;
    errors = writeStored("tab", FILES_KEY, rows) ? messages : [...messages, t("mark.unsaved")];
  }

  async function addFiles(files: File[]): Promise<void> {
    reading += 1;
    const read = await readSubmissions(files).finally(() => (reading -= 1));
    for (const marking of read.markings) restoreMarking(marking);
    const hasRestored = read.markings.length > 0;
    notes = hasRestored ? [t("mark.file.restored"), ...read.notes] : read.notes;
    const added = hasRestored ? read.rows : withDistinctNames(fileRows, read.rows);
    setFileRows(appendRows(fileRows, added), read.errors);
  }

  function removeFiles(): void {
    setFileRows([]);
    notes = [];
    field?.focus();
  }

  const loadMarks = () => Promise.all([import("./HandInMarks.svelte"), loadScenarioTexts()]);
</script>

<Styled href={playlistStyles}>
  <Styled href={styles}>
    <div class="playlist-stack">
      <h1>{title}</h1>
      <section class="playlist-card">
        <p>{t("mark.about")}</p>
        <label class="field">
          {t("mark.codes")}
          <textarea
            class="mono"
            rows="3"
            wrap="off"
            spellcheck="false"
            value={text}
            data-paste-limit={FILE_SIZE_MAX}
            bind:this={field}
            oninput={({ currentTarget }) => {
              setText(currentTarget.value);
              if (currentTarget.value !== text) currentTarget.value = text;
            }}
          ></textarea>
        </label>
        <div class="playlist-row">
          <FileButton
            label={t("mark.files")}
            folderLabel={t("mark.folder")}
            multiple
            onfiles={addFiles}
          />
          {#if fileRows.length > 0}
            <button class="button quiet" onclick={removeFiles}>{t("mark.removeFiles")}</button>
          {/if}
          {#if reading > 0}<span role="status">{t("mark.reading")}</span>{/if}
        </div>
        {#each notes as note (note)}<p role="status">{note}</p>{/each}
        <p class="muted">{t("mark.cheating")}</p>
        {#each errors as error, index (index)}<p class="text-danger" role="alert">{error}</p>{/each}
        {#if
          entries.length > 0 &&
          entries.every(({ status }) => status === "none" || status === "heading")
        }
          <p class="text-danger" role="alert">{t("mark.none")}</p>
        {/if}
      </section>
      {#if entries.length > 0}<RowLedger {entries} />{/if}
      {#if codes.some(({ is }) => is === "hand-in")}
        <Lazy load={loadMarks}>
          {#snippet children([{ default: HandInMarks }, scenarios])}
            <HandInMarks {rows} {assignments} {ledger} {scenarios} />
          {/snippet}
        </Lazy>
      {/if}
      {#if sheets.length > 0}<ClassProgress {sheets} />{/if}
    </div>
  </Styled>
</Styled>
