<!-- The page of a drill: `#/learn/drill/NAME/SEED`. It has its own simulator, so the lab keeps its run. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("drills", "rules");
</script>

<script lang="ts">
  import { onDestroy } from "svelte";

  import { Client, startWorker } from "../core/client";
  import { SeedPicker } from "../lesson/practice";
  import { drillAddress, parseDrill } from "./catalogue";
  import { type Drill, generateDrill, TEMPLATES } from "./drill";
  import styles from "./drills.css?url";
  import DrillView from "./DrillView.svelte";

  /** `path` is the part of the route after `#/learn/`. */
  let { path }: { path: string } = $props();

  const ignore = (): void => undefined;
  const client = new Client(startWorker(), { loading: ignore, ready: ignore, failed: ignore });
  const seeds = new SeedPicker();
  onDestroy(() => client.close());

  let isStyled = $state(false);
  let queue: Promise<unknown> = Promise.resolve();
  let loading = $state.raw<Promise<Drill>>();

  $effect(() => {
    const { name, seed } = parseDrill(path) ?? {};
    if (!name) return;
    if (seed === undefined) {
      window.location.replace(drillAddress(name, seeds.pick(TEMPLATES[name])));
      return;
    }
    const drill = queue.then(() => generateDrill(client, name, seed));
    queue = drill.catch(ignore);
    loading = drill;
  });
</script>

<!-- Imported styles would join the one style sheet that every first visit loads. -->
<svelte:head>
  <link
    rel="stylesheet"
    href={styles}
    onload={() => (isStyled = true)}
    onerror={() => (isStyled = true)}
  />
</svelte:head>

{#await loading}
  <p class="muted" role="status">{t("drill.loading")}</p>
{:then drill}
  {#if drill && isStyled}{#key drill}<DrillView {drill} />{/key}{/if}
{:catch error}
  <p role="alert">
    <b>{t("load.failed")}</b> <code lang="en">{error instanceof Error ? error.message : ""}</code>
  </p>
  <p class="muted">{t("load.try")}</p>
  <button class="button" onclick={() => window.location.reload()}>{t("lazy.retry")}</button>
{/await}
