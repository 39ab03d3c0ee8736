<!-- Review with its problems, the drills, and the summaries of the paths. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { drillAddress, parseDrill } from "../outline/drills";
  import { PATHS } from "../lesson/course-paths";
  import { pickSeed } from "../lesson/problem-seeds";
  import { loadTemplate } from "../problem/topics";
  import Lazy from "../../ui/Lazy.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import Styled from "../../ui/Styled.svelte";
  import Overview from "./Overview.svelte";
  import styles from "./practice.css?url";
  import { parsePractice } from "./route";
  import ScoredProblem from "./ScoredProblem.svelte";
  import ProblemSeries from "./ProblemSeries.svelte";
  import PathSummary from "./PathSummary.svelte";

  /** `path` is the part of the route after `#/learn/`. */
  let { settings, path }: { settings: Settings; path: string } = $props();

  const route = $derived(parsePractice(path));
  const summarized = $derived(PATHS.find((name) => path === `recap/${name}`));
  const drill = $derived(parseDrill(path));

  async function pickDrill(): Promise<void> {
    const wanted = drill;
    if (!wanted) return;
    const seed = await pickSeed(await loadTemplate(wanted.name));
    if (window.location.hash.startsWith(drillAddress(wanted.name)))
      window.location.replace(drillAddress(wanted.name, seed));
  }
</script>

<Styled href={styles}>
  {#if drill?.seed !== undefined}
    <ScoredProblem {settings} topic={drill.name} seed={drill.seed} />
  {:else if drill}
    {#key drill}<Lazy load={pickDrill}>{t("drill.loading")}</Lazy>{/key}
  {:else if route}
    <ProblemSeries {settings} {route} />
  {:else if summarized}
    <PathSummary path={summarized} />
  {:else}
    {#if !/^(practice\/?$|review)/.test(path)}
      <p class="text-danger" role="alert">{t("course.unknown", { path })}</p>
    {/if}
    <Overview />
  {/if}
</Styled>
