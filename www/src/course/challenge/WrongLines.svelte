<!-- A challenge's wrong lines beside the correct ones, once they no longer give away its answer. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { changeOf } from "../../lab/rules/bug-lines";
  import Lazy from "../../ui/Lazy.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import type { ChallengeEntry } from "../outline/challenges";
  import type { Challenge } from "./challenge.svelte";

  let { entry, challenge }: { entry: ChallengeEntry; challenge: Challenge } = $props();

  const isChoice = $derived(entry.kind === "choose");
  const isShown = $derived(
    challenge.phase === "safety" || (challenge.phase === "result" && !isChoice),
  );
  /** The first bug of each script is its wrong rule. A second one only removes a safeguard. */
  const bugs = $derived(
    [...challenge.content.runs.values()]
      .flatMap((run) => run.bugs?.[0] ?? [])
      .filter((bug, at, all) => all.indexOf(bug) === at && changeOf(bug)?.wrong),
  );
</script>

{#if isShown && bugs.length > 0}
  <details open={!isChoice && !viewport.phone}>
    <summary style:padding-block="0.625rem">{t("challenge.wrongLines")}</summary>
    <Lazy load={() => import("../../lab/rules/WrongRule.svelte")}>
      {#snippet children({ default: WrongRule })}
        {#each bugs as bug (bug)}<WrongRule {bug} />{/each}
      {/snippet}
    </Lazy>
  </details>
{/if}
