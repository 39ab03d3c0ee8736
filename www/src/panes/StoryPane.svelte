<!-- What was told up to the cursor, newest first, each with its time: a click goes there. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { Narration } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import { tellIn } from "../i18n/tell";
  import type { LabApi } from "../model/api";
  import { goTo } from "./go";
  import "./panes.css";
  import { timeText } from "./words";

  let { lab }: { lab: LabApi } = $props();
  const NEWEST = 60;
  const moments = $derived(lab.picture ? lab.moments(NEWEST).reverse() : []);
  /** The picture is another one sixty times a second; what was told stays. */
  const textOf = (told: readonly Narration[]): string => {
    const picture = untrack(() => lab.picture);
    return picture ? tellIn(picture, told).text : "";
  };

  /** The list is one stop for Tab; the arrows go from one to the next. */
  let stop = $state(0);
  const walk = (event: KeyboardEvent): void => {
    const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    if (step === 0) return;
    event.preventDefault();
    const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
    buttons[buttons.findIndex((one) => one === document.activeElement) + step]?.focus();
  };
</script>

<section class="pane-body" aria-label={t("pane.story")}>
  <h2>{t("pane.story")}<small>{t("pane.client.newest")}</small></h2>
  {#if moments.length === 0}
    <p class="pane-empty">{t(lab.working ? "time.working" : "pane.story.nothing")}</p>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_element_interactions (its buttons take the keys) -->
    <ol onkeydown={walk}>
      {#each moments as { position, at_us, told }, index (position)}
        <li class:now={index === 0}>
          <button type="button" tabindex={index === Math.min(stop, moments.length - 1) ? 0 : -1} onfocus={() => { stop = index; }} onclick={() => goTo(lab, position)}>
            <span class="when">{timeText(at_us)}</span>
            <span>{textOf(told)}</span>
          </button>
        </li>
      {/each}
    </ol>
  {/if}
</section>

<style>
  h2 small { margin-inline-start: 8px; color: var(--muted); font-size: var(--t-12); font-weight: 500; }
  ol { margin: 0; padding: 0; list-style: none; font-size: var(--t-14); line-height: 1.5; }
  li { border-top: 1px solid var(--hair); content-visibility: auto; contain-intrinsic-size: auto 3.5rem; }
  li:first-child { border-top: 0; }
  button {
    display: grid; grid-template-columns: minmax(4.75rem, max-content) minmax(0, 1fr); gap: 8px; width: 100%; padding: 8px 0; border: 0;
    background: none; color: inherit; font: inherit; text-align: start; cursor: pointer; overflow-wrap: anywhere;
  }
  button:focus-visible { outline-offset: -3px; }
  button:hover { background: var(--hover, transparent); text-decoration: underline; text-underline-offset: 3px; }
  .when { color: var(--muted); font-weight: 400; white-space: nowrap; }
  .now { font-weight: 600; }
</style>
