<!-- A field for one line of a script, with examples. Enter sends it. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import { commandLine, EXAMPLES, type LineError, locateError } from "../script-lines";
  import { isComposing } from "../../../ui/input-method";

  type Props = {
    /** The client whose name is put before the command, or null for a whole script line. */
    client: string | null;
    /** Resolves to the error, if the line was refused. */
    send: (line: string) => Promise<LineError | null>;
  };
  let { client, send }: Props = $props();

  const id = $props.id();

  let input: HTMLInputElement;
  let text = $state("");
  let error = $state<string | null>(null);
  const history: string[] = [];
  let historyIndex = 0;

  const groups = $derived(
    client === null ? (["script"] as const) : (["requests", "recipes"] as const),
  );

  function fill(command: string): void {
    text = command;
    error = null;
    input.focus();
  }

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const typed = text;
    if (typed.trim() === "") return;
    const { line, offset } = commandLine(client, typed);
    const failure = await send(line);
    if (failure === null) {
      historyIndex = history.push(typed);
      if (text === typed) text = "";
      error = null;
      return;
    }
    const { message, column } = locateError(failure, offset);
    error = column === null ? message : t("actions.form.error.column", { column, message });
    if (column === null) return;
    // Columns count code points, and selections count UTF-16 units.
    const caret = [...typed].slice(0, column - 1).join("").length;
    input.focus();
    input.setSelectionRange(caret, caret + (/^\S*/.exec(typed.slice(caret))?.[0].length ?? 0));
  }

  function browseHistory(event: KeyboardEvent): void {
    const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!by || isComposing(event) || historyIndex + by < 0 || historyIndex + by > history.length)
      return;
    event.preventDefault();
    historyIndex += by;
    fill(history[historyIndex] ?? "");
  }
</script>

<form {onsubmit}>
  <div class="entry">
    <label class="field">
      {t("actions.form.command")}
      <input
        bind:this={input}
        bind:value={text}
        name="command"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        enterkeyhint="send"
        data-autofocus
        placeholder={EXAMPLES[groups[0]][0]}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : id}
        oninput={() => (error = null)}
        onkeydown={browseHistory}
      />
    </label>
    <button type="submit" class="button">{t("actions.form.send")}</button>
  </div>
  {#if error !== null}<p {id} role="alert">{error}</p>{/if}
  <select
    class="input"
    aria-label={t("actions.form.examples")}
    onchange={({ currentTarget }) => {
      text = currentTarget.value;
      error = null;
    }}
  >
    <option value="">{t("actions.form.examples")}</option>
    {#each groups as group (group)}
      <optgroup label={t(`actions.form.examples.${group}`)}>
        {#each EXAMPLES[group] as example (example)}
          <option value={example}>
            {example}
          </option>
        {/each}
      </optgroup>
    {/each}
  </select>
</form>

<style>
  .entry {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: 0.5rem;
  }

  .field > input {
    font-family: var(--mono);
  }

  input::placeholder {
    color: var(--muted);
  }
</style>
