<!-- "Try every moment" and "Try every value" over the lab. Only "Watch this run" changes the lab's run. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { Topic } from "../../engine/model/reruns/what-if.svelte";
  import { t } from "../../i18n/t.svelte";
  import { HIDDEN_AT, type Level } from "../../stage/ensemble/detail-levels";
  import Dialog from "../../ui/Dialog.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import ShareSweep from "./ShareSweep.svelte";
  import SubjectSelect from "./SubjectSelect.svelte";
  import SweepPanel from "./SweepPanel.svelte";
  import { watchVariant } from "./watch-variant";
  import { sceneOf } from "./wording";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries">;
    topic: Topic;
    level: Level;
    onclose: () => void;
  };
  let { lab, topic, level, onclose }: Props = $props();

  const MODES = ["moments", "values"] as const;
  type Mode = (typeof MODES)[number];

  const panelId = $props.id();
  const sweep = untrack(() => new Sweep(lab));
  const scene = untrack(() => sceneOf(lab));

  let isSharing = $state(false);
  let panel = $state<HTMLElement>();
  let mode = $state<Mode>(untrack(() => (topic.value ? "values" : "moments")));

  onMount(() => {
    panel?.focus();
    void sweep.open(topic);
    return () => sweep.stop();
  });

  // The arrow keys work at once, unless the user has already moved the focus.
  $effect(() => {
    if (!sweep.hasPoints || sweep.isChoosing || document.activeElement !== panel) return;
    panel.querySelector<HTMLElement>("[role=slider]")?.focus({ preventScroll: true });
  });

  function showMode(chosen: Mode): void {
    if (chosen === mode) return;
    mode = chosen;
    const fault = sweep.fault?.position ?? topic.fault;
    const value = mode === "values" ? (topic.value ?? "any") : undefined;
    void sweep.open({ ...topic, fault, value, choice: undefined });
  }

  function watch(): void {
    void watchVariant(lab, sweep);
    onclose();
  }
</script>

<Dialog title={t("whatIf.title")} full {onclose}>
  {#snippet tools()}
    <Tabs
      label={t("whatIf.title")}
      variant="segment"
      tabs={MODES.map((id) => ({ id, label: t(`whatIf.${id}`) }))}
      selected={mode}
      onselect={showMode}
      {panelId}
    />
    <SubjectSelect {sweep} {scene} {mode} />
    <button
      class="button quiet icon"
      aria-label={t("header.share")}
      title={t("header.share")}
      disabled={!sweep.request}
      onclick={() => (isSharing = true)}
    >
      <Icon name="share" />
    </button>
  {/snippet}
  <div
    bind:this={panel}
    id={panelId}
    class="flex-column"
    role="tabpanel"
    tabindex="-1"
    aria-label={t(`whatIf.${mode}`)}
  >
    <SweepPanel {lab} {sweep} {scene} {mode} hidden={HIDDEN_AT[level]} onwatch={watch} {onclose} />
  </div>
</Dialog>
{#if isSharing && sweep.exactTopic}
  <ShareSweep
    {lab}
    {sweep}
    {scene}
    {mode}
    hidden={HIDDEN_AT[level]}
    topic={sweep.exactTopic}
    onclose={() => (isSharing = false)}
  />
{/if}

<style>
  div {
    flex: 1;
    padding-block: 0.25rem;
    outline: none;
  }
</style>
