<!-- All known bugs, each with two ways in: its script, or an ensemble that one breaks oneself. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "../shell/Icon.svelte";
  import { type Bug, BUGS, freeRun, SUBJECTS, UNSEEN } from "./catalogue";
  import { scriptOfBug } from "./scripts";

  let { onwatch, onplay, onback }: {
    onwatch: () => void;
    onplay: (script: string, acts: string[]) => void;
    onback: () => void;
  } = $props();

  let words = $state("");
  const fits = (bug: Bug): boolean => {
    const text = `${bug} ${t(`bug.${bug}`)}`.toLowerCase();
    return words.toLowerCase().split(/\s+/).every((word) => text.includes(word));
  };
  const found = $derived(SUBJECTS.map((subject) => ({ subject, bugs: BUGS[subject].filter(fits) })).filter(({ bugs }) => bugs.length > 0));

  const watch = (): void => {
    // The script of the present address begins anew, too.
    window.history.replaceState(null, "", "#/lab");
    onwatch();
  };
  const play = (bug: Bug): void => {
    const { script, acts } = freeRun(bug);
    onplay(script, acts);
  };
</script>

<div class="known">
  <p class="muted">{t("bugs.how")}</p>
  <div class="find">
    <button class="button" onclick={onback} {@attach (button) => button.focus()}><Icon name="back" size={16} />{t("bugs.back")}</button>
    <input class="input" type="search" aria-label={t("bugs.find")} placeholder={t("bugs.find")} bind:value={words} />
  </div>
  <p role="status">{found.length === 0 ? t("bugs.none") : ""}</p>
  {#each found as { subject, bugs } (subject)}
    <h3>{t(`bugs.subject.${subject}`)}</h3>
    <ul>
      {#each bugs as bug (bug)}
        {@const unseen = UNSEEN[bug]}
        <li data-bug={bug}>
          <p id="bug-{bug}">
            <b lang="en">{bug}</b>
            <span>{t(`bug.${bug}`)} {#if unseen}<span class="muted">{t(`bugs.unseen.${unseen}`)}</span>{/if}</span>
          </p>
          {#if scriptOfBug(bug)}
            <a class="button" href="#/bug/{bug}" aria-describedby="bug-{bug}" onclick={watch}><Icon name="play" size={14} />{t("bugs.watch")}</a>
          {/if}
          <button class="button" aria-describedby="bug-{bug}" onclick={() => play(bug)}>{t("bugs.play")}</button>
        </li>
      {/each}
    </ul>
  {/each}
</div>

<style>
  /* The field stays where it is, however little is found. */
  .known { min-height: calc(100dvh - 8rem); font-size: var(--t-14); }
  .find { display: flex; gap: 10px; margin-block: 12px; }
  .find .button { flex: none; }
  h3 { margin-block: 18px 6px; font-size: var(--t-16); }
  ul { padding: 0; list-style: none; }
  li { display: flex; flex-wrap: wrap; align-items: center; justify-content: end; gap: 6px 8px; padding-block: 7px 9px; border-top: 1px solid var(--hair); }
  li p { display: grid; flex: 1 1 20rem; grid-template-columns: 3rem minmax(0, 1fr); }
  b { color: var(--danger); }
  a { color: inherit; text-decoration: none; }
</style>
