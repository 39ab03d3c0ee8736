<!-- Lists the known bugs. Each opens as a script that triggers it, or as an ensemble to experiment with. -->
<script lang="ts">
  import { bugDescription } from "../../i18n/bugs";
  import { t } from "../../i18n/t.svelte";
  import { bugSetup } from "../../engine/model/bug-setups";
  import { type Bug, BUGS, SUBJECTS, UNDETECTED } from "../../engine/model/bugs";
  import type { RunSetup } from "../../engine/model/presets";
  import Dialog from "../../ui/Dialog.svelte";
  import Icon from "../../ui/Icon.svelte";
  import BugLabel from "./BugLabel.svelte";
  import { scriptOfBug } from "./scripts";

  let { onstart, onclose }: { onstart: (setup: RunSetup) => void; onclose: () => void } = $props();

  let query = $state("");

  function matches(bug: Bug): boolean {
    const text = `${bug} ${bugDescription(bug)}`.toLowerCase();
    return query
      .toLowerCase()
      .split(/\s+/)
      .every((word) => text.includes(word));
  }

  const groups = $derived(
    SUBJECTS.map((subject) => ({ subject, bugs: BUGS[subject].filter(matches) })).filter(
      ({ bugs }) => bugs.length > 0,
    ),
  );

  /** Makes the link fire `hashchange` even if its bug is already open. */
  function resetAddress(): void {
    window.history.replaceState(null, "", "#/lab");
  }
</script>

<Dialog title={t("bugs.title")} wide {onclose}>
  <div class="bugs">
    <p class="muted">{t("bugs.how")}</p>
    <!-- svelte-ignore a11y_autofocus -->
    <input
      class="input"
      type="search"
      autofocus
      aria-label={t("bugs.find")}
      placeholder={t("bugs.find")}
      bind:value={query}
    />
    <p role="status">{groups.length === 0 ? t("bugs.none") : ""}</p>
    {#each groups as { subject, bugs } (subject)}
      <h3>{t(`bugs.subject.${subject}`)}</h3>
      <ul class="plain-list">
        {#each bugs as bug (bug)}
          {@const undetected = UNDETECTED[bug]}
          <li class="flex-row">
            <p id="bug-{bug}">
              <b class="text-danger" lang="en">{bug}</b>
              <span>
                {t(`bug.${bug}`)}
                <BugLabel {bug} linked />
                {#if undetected}<span class="muted">{t(`bugs.undetected.${undetected}`)}</span>{/if}
              </span>
            </p>
            {#if scriptOfBug(bug)}
              <a
                class="button"
                href="#/bug/{bug}"
                aria-describedby="bug-{bug}"
                onclick={resetAddress}
              >
                <Icon name="play" size={14} />{t("bugs.watch")}
              </a>
            {/if}
            <button
              class="button quiet"
              aria-describedby="bug-{bug}"
              onclick={() => onstart(bugSetup(bug))}
            >
              {t("bugs.play")}
            </button>
          </li>
        {/each}
      </ul>
    {/each}
  </div>
</Dialog>

<style>
  /* The minimum height keeps the search field in place while the list shrinks. */
  .bugs {
    min-height: calc(100dvh - 7rem);
    font-size: var(--t-14);
  }

  input {
    margin-block: 0.75rem;
  }

  h3 {
    margin-block: 1.125rem 0.375rem;
    font-size: var(--t-16);
  }

  li {
    justify-content: end;
    gap: 0.375rem 0.5rem;
    padding-block: 0.4375rem 0.5625rem;
    border-top: 1px solid var(--hair);
  }

  li p {
    display: grid;
    flex: 1 1 20rem;
    grid-template-columns: 3.25rem minmax(0, 1fr);
  }
</style>
