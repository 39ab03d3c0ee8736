<!-- The generated problem or drill for a seed. It fills a flex column, and records no result. -->
<script lang="ts">
  import type { LabWith } from "../../engine/model/api";
  import Lazy from "../../ui/Lazy.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import type { Asking, Remote } from "./props";
  import { isDrill, type Topic } from "./topics";

  type Props = Asking & {
    settings: Settings;
    topic: Topic;
    seed: number;
    /** The answers that have already been given. */
    given?: readonly string[] | undefined;
  };
  let { settings, topic, seed, given, ...asking }: Props = $props();

  let lazy = $state<{ isLoading(): boolean }>();
  let drill = $state<Remote>();
  let lesson = $state<Remote & { currentLab(): LabWith<"player" | "queries"> }>();

  export const next: Remote["next"] = () => (drill ?? lesson)?.next() ?? lazy?.isLoading() ?? false;
  export const back: Remote["back"] = () => (drill ?? lesson)?.back() ?? lazy?.isLoading() ?? false;
  export const currentLab = (): LabWith<"player" | "queries"> | undefined => lesson?.currentLab();
</script>

{#if isDrill(topic)}
  {const name = $derived(topic)}
  <Lazy bind:this={lazy} load={() => import("./DrillPlayer.svelte")}>
    {#snippet children({ default: DrillPlayer })}
      <DrillPlayer bind:this={drill} {name} {seed} {given} {...asking} />
    {/snippet}
  </Lazy>
{:else}
  {const id = $derived(topic)}
  <Lazy bind:this={lazy} load={() => import("./LessonPlayer.svelte")}>
    {#snippet children({ default: LessonPlayer })}
      <LessonPlayer bind:this={lesson} {settings} {id} {seed} {given} {...asking} />
    {/snippet}
  </Lazy>
{/if}
