<!-- The known bugs. A bug's demo is its scenario, if it has one. -->
<script lang="ts">
  import type { Bug } from "../../engine/model/setups/bugs";
  import { t } from "../../i18n/t.svelte";
  import BugList from "../../lab/bugs/BugList.svelte";
  import { scriptOfBug } from "../../lab/bugs/scripts";
  import Icon from "../../ui/Icon.svelte";
  import { revealIf } from "../anchor";
  import "../reference.css";
  import { findScenario, routeOfScenario, SCENARIOS } from "../scenarios";

  /** `anchor` is the bug to scroll to, or its scenario. */
  let { anchor }: { anchor: string } = $props();

  const target = $derived(findScenario(anchor)?.bug ?? anchor);

  function demoOf(bug: Bug): string | undefined {
    const scenario = SCENARIOS.find((one) => one.bug === bug);
    if (scenario) return routeOfScenario(scenario);
    return scriptOfBug(bug) ? `#/bug/${bug}` : undefined;
  }
</script>

<section class="ref-card">
  <p class="muted">{t("bugs.how")}</p>
  <BugList heading="h2" attachment={(bug) => revealIf(bug === target)}>
    {#snippet actions(bug, description)}
      {const demo = $derived(demoOf(bug))}
      {#if demo}
        <a class="button" href={demo} aria-describedby={description}>
          <Icon name="play" size={14} />{t("bugs.watch")}
        </a>
      {/if}
      <a class="button quiet" href="#/bug/{bug}/try" aria-describedby={description}>
        {t("bugs.play")}
      </a>
    {/snippet}
  </BugList>
</section>

<style>
  section {
    max-width: 68rem;
    padding-block: 1rem 0.5rem;
  }
</style>
