<!-- Edits a scenario as a form and as a script, which are two views of one document. -->
<script lang="ts">
  import { onDestroy, onMount, tick, untrack } from "svelte";

  import ExerciseFields from "./ExerciseFields.svelte";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { FREE_PLAY, freePlaySizeOf } from "../../engine/model/setups/free-play";
  import { ensembleSetup } from "../../engine/model/setups/presets";
  import Header from "../../ui/Header.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Lazy from "../../ui/Lazy.svelte";
  import Menu from "../../ui/Menu.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { isComposing } from "../../ui/input-method";
  import { Draft } from "./draft.svelte";
  import { closeDraft, ownDraft, type SavedDraft, saveDraft } from "./saved-drafts";
  import DraftsMenu from "./DraftsMenu.svelte";
  import { readInput, sizeError } from "./detect-format";
  import { fixLabel, issueText } from "./error-messages";
  import PaxosPreview from "./PaxosPreview.svelte";
  import Preview from "./Preview.svelte";
  import { runScript, scriptWords } from "./simulator-requests";
  import SetupTab from "./SetupTab.svelte";
  import type { EditorStart } from "./initial-content";
  import { ESTABLISHED_SCRIPT, NEW_SCRIPT, TEMPLATES } from "./templates";

  type Props = {
    lab: LabWith<"player" | "opener" | "queries" | "dismiss">;
    start: EditorStart;
    /** Replaces the label of the Run button. */
    action?: string;
    /** Called when the script has replaced the run, with the title or question of its exercise. */
    onopened: (title: string) => void;
    onclose: () => void;
  };
  let { lab, start, action, onopened, onclose }: Props = $props();

  const id = $props.id();
  const draft = new Draft(untrack(() => lab));
  onDestroy(() => {
    // The last field's value may still be on its way to the script.
    if (!isClosed) void draft.check().then(save);
    draft.dispose();
  });

  let dialog = $state<HTMLDialogElement>();
  let tab = $state<"setup" | "script">("setup");
  /** The Script tab stays mounted once it was shown, so that it keeps its undo history. */
  let hasShownScript = $state(false);
  let target = $state.raw<{ line: number } | null>(null);
  let original = $state("");
  let notice = $state("");
  /** The script that a template or a dropped file has replaced. */
  let replaced = $state<string | null>(null);
  let running = $state(false);
  /** The script that is not worth saving. Null until the editor has opened. */
  let unedited = $state<string | null>(null);
  let isRestored = $state(false);
  let isSaved = $state(true);
  /** True after Cancel or Run. Leaving the page keeps the draft open. */
  let isClosed = false;

  const setup = $derived(draft.scenario?.setup);
  const error = $derived(draft.firstError);
  const isModified = $derived(draft.script !== original);

  onMount(() => {
    dialog?.showModal();
    void open(start);
  });

  async function open({ script, zooCfg, blank }: EditorStart): Promise<void> {
    const own = script === undefined && !zooCfg && !blank ? ownDraft() : undefined;
    [notice, replaced, unedited, isRestored] = ["", null, null, own !== undefined];
    if (own) {
      await draft.restore(own.script, own.zooCfg);
      unedited = "";
      return;
    }
    closeDraft();
    const given = script ?? (zooCfg ? ESTABLISHED_SCRIPT : blank ? NEW_SCRIPT : untouchedScript());
    const current = given === null ? await runScript(lab, false) : null;
    if (current?.exact === false) notice = t("editor.inexact");
    await draft.load(given ?? current?.script ?? NEW_SCRIPT);
    original = draft.script;
    unedited = script === undefined ? original : "";
    if (zooCfg) await applyZooCfg(zooCfg);
    if (script !== undefined) showLine(draft.firstError?.line ?? 1);
  }

  /** Free play skips the first election, which is what a user who edits the servers wants to see. */
  function untouchedScript(): string | null {
    const size = freePlaySizeOf(lab.source);
    if (!size || lab.canUndo || lab.cursor.branch !== 0) return null;
    // The user has not asked for the first client, whose session would change a typed problem.
    const clients = size.clients === FREE_PLAY.clients ? 0 : size.clients;
    const { script, actions } = ensembleSetup({ ...size, clients });
    return `${script}\n${actions.join("\n")}\n`;
  }

  function save(): void {
    const { script, zooCfg, title } = draft;
    if (unedited === null || isClosed) return;
    if (script === unedited && zooCfg === "") closeDraft();
    else isSaved = saveDraft(script, zooCfg, title);
  }
  $effect(save);

  function close(): void {
    isClosed = true;
    closeDraft();
  }

  function editRun(): void {
    closeDraft();
    void open({});
  }

  function openDraft({ script, zooCfg }: SavedDraft): void {
    closeDraft();
    [replaced, notice, isRestored] = [null, "", false];
    void draft.restore(script, zooCfg);
  }

  /** A field applies its value when it loses the focus. */
  const leaveField = (): void =>
    dialog?.querySelector<HTMLElement>("[data-unapplied]:focus")?.blur();

  function onbeforeunload(event: BeforeUnloadEvent): void {
    if (!isSaved || dialog?.querySelector("[data-unapplied]")) event.preventDefault();
  }

  function showTab(name: typeof tab): void {
    tab = name;
    hasShownScript ||= name === "script";
    void draft.check();
  }

  function showLine(line: number): void {
    showTab("script");
    target = { line };
  }

  function applyZooCfg(text: string): Promise<void> {
    tab = "setup";
    draft.typeZooCfg(text);
    return draft.check();
  }

  function replaceScript(script: string): Promise<void> {
    // The replaced script stays among the drafts, unless it is a template itself.
    if (!TEMPLATES.some((template) => template.script === draft.script)) closeDraft();
    [replaced, notice, isRestored] = [draft.script, t("editor.replaced"), false];
    return draft.load(script);
  }

  function restoreScript(script: string): void {
    [replaced, notice] = [null, ""];
    void draft.load(script);
  }

  async function run(): Promise<void> {
    if (running) return;
    running = true;
    await draft.check();
    await tick();
    const invalid = dialog?.querySelector<HTMLElement>("[aria-invalid=true]");
    const unseen = dialog?.querySelector<HTMLElement>("[data-unseen]");
    if (invalid) invalid.focus();
    else if (draft.firstError) showLine(draft.firstError.line);
    else if (unseen) unseen.focus();
    else await openScript();
    running = false;
  }

  async function openScript(): Promise<void> {
    const { script } = draft;
    // Like the examples, the run opens with its servers started.
    const position = setup?.startup_steps ?? 0;
    // The author of an exercise watches the whole run. Only its link asks the question.
    const played = draft.exercise && (await lab.queries.rewrite(script, "remove"));
    // The comments of a built-in scenario were not written as a story.
    const base = lab.ownStory ? null : lab.source;
    if (await (played ? lab.opener.openPlayed(played) : lab.opener.openOwnScript(script, base))) {
      const story = lab.ownStory;
      lab.opener.setSource(script);
      if (!story && (await lab.player.reach(position))) lab.player.seekPosition(position);
      close();
      onopened(story?.title ?? draft.title);
      if (!story && !lab.reducedMotion) lab.player.play();
      return;
    }
    // The check while typing covers only the start of a long run.
    const { line, message = lab.failure ?? "" } = lab.problem ?? {};
    const text = issueText({ code: "cannot-run", args: {}, detail: message });
    [replaced, notice] = [null, line ? t("script.atLine", { line: String(line), text }) : text];
    lab.dismiss();
    if (line) showLine(line);
  }

  const hasFile = ({ dataTransfer }: DragEvent): boolean =>
    dataTransfer?.types.includes("Files") ?? false;

  /** The lab must not see a drop here, because it would close the editor. */
  function ondragover(event: DragEvent): void {
    event.stopPropagation();
    if (hasFile(event)) event.preventDefault();
  }

  async function ondrop(event: DragEvent): Promise<void> {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    event.stopPropagation();
    const input = await readInput(lab, file);
    const refuse = (reason: string): void => {
      [replaced, notice] = [null, t("input.failed", { name: file.name, reason })];
    };
    if ("error" in input) return refuse(input.error);
    if (input.kind === "link") return refuse(t("editor.isRun"));
    const tooLarge = input.kind === "script" && (await sizeError(lab, input.text));
    if (tooLarge) return refuse(tooLarge);
    [replaced, notice] = [null, ""];
    await (input.kind === "script" ? replaceScript(input.text) : applyZooCfg(input.text));
  }

  function onkeydown(event: KeyboardEvent): void {
    // The lab's shortcuts do not apply here.
    event.stopPropagation();
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && !isComposing(event)) {
      event.preventDefault();
      if (setup) void run();
    }
    // Only Cancel closes a modified draft.
    if (event.key === "Escape" && (isModified || event.target instanceof HTMLInputElement)) {
      event.preventDefault();
    }
  }

  async function loadScriptTab() {
    const [module, words] = await Promise.all([import("./ScriptTab.svelte"), scriptWords(lab)]);
    return { ScriptTab: module.default, words };
  }
</script>

<svelte:window {onbeforeunload} onpopstate={leaveField} />

<dialog
  bind:this={dialog}
  aria-labelledby="{id}-title"
  onclose={() => {
    close();
    onclose();
  }}
  {onkeydown}
  {ondragover}
  ondropcapture={ondrop}
  ondrop={(event) => event.stopPropagation()}
>
  <Header>
    <h2 id="{id}-title">{t("editor.title")}</h2>
    {#snippet tools()}
      <button class="button quiet" onclick={() => dialog?.close()}>{t("dialog.cancel")}</button>
      <button
        class={["button run", { primary: !error }]}
        disabled={!setup}
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onclick={run}
      >
        <Icon name={error ? "error" : "play"} size={16} />
        {error ? t("editor.fixLine", { line: String(error.line) }) : (action ?? t("editor.run"))}
      </button>
    {/snippet}
  </Header>

  <div class="body">
    <div class="card boxed">
      <div class="bar">
        <Tabs
          label={t("editor.title")}
          tabs={[
            { id: "setup", label: t("editor.setup") },
            {
              id: "script",
              label: t("editor.script"),
              count: draft.scenario?.diagnostics.length ?? 0,
            },
          ]}
          selected={tab}
          onselect={showTab}
          panelId="{id}-{tab}"
        />
        <DraftsMenu onselect={openDraft} />
        <Menu
          label={t("editor.templates")}
          align="end"
          items={TEMPLATES.map(({ name, script }) => ({
            label: t(`template.${name}`),
            onselect: () => void replaceScript(script),
          }))}
        >
          {#snippet trigger()}{t("editor.templates")}<Icon name="down" size={14} />{/snippet}
        </Menu>
      </div>
      <div role="status">
        {#if notice}
          <p class="notice">
            {notice}
            {#if replaced !== null}
              {const script = $derived(replaced)}
              <button class="button" onclick={() => restoreScript(script)}>
                {t("editor.restore")}
              </button>
            {/if}
          </p>
        {:else if isRestored}
          <p class="notice">
            {t("drafts.restored")}
            <button class="button" onclick={editRun}>{t("drafts.useRun")}</button>
          </p>
        {/if}
        {#if !isSaved}<p class="notice error">{t("drafts.unsaved")}</p>{/if}
      </div>
      <div
        id="{id}-setup"
        class="panel form"
        role="tabpanel"
        aria-label={t("editor.setup")}
        hidden={tab !== "setup"}
      >
        {#if setup && tab === "setup"}<SetupTab {draft} {setup} />{/if}
      </div>
      <div
        id="{id}-script"
        class="panel"
        role="tabpanel"
        aria-label={t("editor.script")}
        hidden={tab !== "script"}
      >
        {#if hasShownScript && setup}
          <Lazy load={loadScriptTab}>
            {#snippet children({ ScriptTab, words })}
              <ScriptTab {draft} {words} {target} />
            {/snippet}
          </Lazy>
        {/if}
      </div>
      {#if error && tab === "setup"}
        {const { line, fix } = $derived(error)}
        <p class="notice error" role="alert">
          {t("script.atLine", { line: String(line), text: issueText(error.issue) })}
          {#if fix && fix.set !== "line"}
            <button class="button" onclick={() => draft.fix(line)}>{fixLabel(fix)}</button>
          {/if}
        </p>
      {/if}
    </div>

    <div class="side grid-column">
      {#if setup}
        {#if setup.paxos}<PaxosPreview paxos={setup.paxos} />{:else}<Preview {setup} />{/if}
        <ExerciseFields {draft} {setup} />
      {/if}
    </div>
  </div>
</dialog>

<style>
  dialog[open] {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    width: 100%;
    max-width: none;
    height: 100dvh;
    max-height: none;
    padding: 0;
    border: 0;
    background: var(--bg);
    color: var(--text);
    font-size: var(--t-14);
  }

  h2 {
    padding-left: 0.75rem;
    border-left: 1px solid var(--hair);
    font-size: 0.9375rem;
  }

  .run:not(.primary) {
    color: var(--danger);
  }

  .body {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) 24.5rem;
  }

  .card {
    display: flex;
    flex-direction: column;
    margin: 0.75rem;
    border-radius: var(--r-xl);
    overflow: clip;
  }

  .bar {
    display: grid;
    grid-template-columns: 1fr auto auto;
    align-items: center;
    padding-inline: 0.25rem 0.5rem;
    box-shadow: inset 0 -1px var(--hair);
  }

  .notice {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.75rem;
    padding: 0.375rem 1.5rem;
    background: var(--spot);
    overflow-wrap: anywhere;
  }

  .error {
    background: var(--danger-bg);
  }

  .panel {
    flex: 1;
    min-height: 0;
  }

  .form {
    padding: 1.125rem 1.5rem;
    overflow-y: auto;
  }

  .side {
    align-content: start;
    gap: 1rem;
    padding: 1.125rem 1.25rem;
    border-left: 1px solid var(--hair);
    background: var(--surface);
    overflow-y: auto;
  }

  @media (width < 75em) {
    .body {
      display: block;
      overflow-y: auto;
    }

    .side {
      border: 0;
    }
  }

  @media (45em <= width < 75em) {
    .panel:not(.form) {
      flex: none;
      height: calc(100dvh - 8rem);
    }
  }

  @media (width < 45em) {
    .card {
      margin: 0.5rem;
    }

    .form,
    .notice {
      padding-inline: 0.75rem;
    }
  }
</style>
