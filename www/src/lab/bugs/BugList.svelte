<!-- The known bugs by subject, with a filter. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Attachment } from "svelte/attachments";

  import { bugDescription } from "../../i18n/bugs";
  import { t } from "../../i18n/t.svelte";
  import { BUG_DEFINITIONS, SUBJECTS } from "../../engine/bug-definitions";
  import { type Bug, bugsAbout } from "../../engine/model/setups/bugs";
  import BugLabel from "./BugLabel.svelte";

  type Props = {
    heading: "h2" | "h3";
    autofocus?: boolean;
    /** Returns an attachment for a bug's row. */
    attachment?: (bug: Bug) => Attachment<HTMLElement>;
    /** A bug's buttons. The second argument is the id of its description. */
    actions: Snippet<[Bug, string]>;
  };
  let { heading, autofocus = false, attachment, actions }: Props = $props();

  let query = $state("");

  function matches(bug: Bug): boolean {
    const text = `${bug} ${bugDescription(bug)}`.toLowerCase();
    return query
      .toLowerCase()
      .split(/\s+/)
      .every((word) => text.includes(word));
  }

  const groups = $derived(
    SUBJECTS.map((subject) => ({ subject, bugs: bugsAbout(subject).filter(matches) })).filter(
      ({ bugs }) => bugs.length > 0,
    ),
  );
</script>

<!-- svelte-ignore a11y_autofocus -->
<input
  class="input"
  type="search"
  {autofocus}
  aria-label={t("bugs.find")}
  placeholder={t("bugs.find")}
  bind:value={query}
/>
<p role="status">{groups.length === 0 ? t("bugs.none") : ""}</p>
{#each groups as { subject, bugs } (subject)}
  <svelte:element this={heading} class="subject">{t(`bugs.subject.${subject}`)}</svelte:element>
  <ul class="plain-list">
    {#each bugs as bug (bug)}
      {const { undetected } = $derived(BUG_DEFINITIONS[bug])}
      <li class="flex-row" {@attach attachment?.(bug)}>
        <p id="bug-{bug}">
          <b class="text-danger" lang="en">{bug}</b>
          <span>
            {t(`bug.${bug}`)}
            <BugLabel {bug} linked />
            {#if undetected}<span class="muted">{t(`bugs.undetected.${undetected}`)}</span>{/if}
          </span>
        </p>
        {@render actions(bug, `bug-${bug}`)}
      </li>
    {/each}
  </ul>
{/each}

<style>
  input {
    margin-block: 0.75rem;
  }

  .subject {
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
    max-width: none;
    grid-template-columns: 3.25rem minmax(0, 1fr);
  }
</style>
