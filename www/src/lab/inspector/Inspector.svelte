<!-- The tab bar and the panel of the selected tab. It fills a flex column. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import Tabs from "../../ui/Tabs.svelte";
  import { type Show, type Tab, TABS } from "../../ui/views";
  import EventsTab from "./events/EventsTab.svelte";
  import "./inspector.css";
  import { setPanel } from "./navigation";
  import { getCustomPanels } from "./custom-panels";
  import WhyWaiting from "./WhyWaiting.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries" | "select" | "dismiss">;
    tab: Tab;
    onshow: Show;
    /** The content of the first tab, which exists only with it. */
    why?: Snippet | undefined;
    /** Whether Details begins with what the selection is waiting for. */
    explainsWaits?: boolean;
  };
  let { lab, tab = $bindable(), onshow, why, explainsWaits = false }: Props = $props();

  const panelId = $props.id();
  let panel = $state<HTMLElement>();
  setPanel(() => panel);

  const isPaxos = $derived(lab.stepPicture?.servers.some(({ paxos }) => paxos) ?? false);
  const broken = $derived(lab.stepPicture?.broken);
  const violated = $derived(new Set(broken?.map(({ invariant }) => invariant)).size);
  const customPanels = getCustomPanels();
  const custom = $derived(customPanels());
  const exists = (id: Tab): boolean =>
    custom[id] !== null && !(isPaxos && id === "znodes") && !(id === "now" && !why);
  const shown = $derived(exists(tab) ? tab : "details");
  const customPanel = $derived(custom[shown]);
  const tabs = $derived(
    TABS.filter(exists).map((id) => ({
      id,
      label: t(`inspector.tab.${id}`),
      count: id === "checks" ? violated : 0,
    })),
  );

  export function focus(): void {
    panel?.focus({ preventScroll: true });
  }

  $effect.pre(() => {
    void shown;
    if (panel) panel.scrollTop = 0;
  });
</script>

<Tabs
  label={t("inspector.title")}
  {tabs}
  selected={shown}
  onselect={(id) => (tab = id)}
  {panelId}
/>
<div
  bind:this={panel}
  id={panelId}
  class="panel"
  role="tabpanel"
  aria-label={t(`inspector.tab.${shown}`)}
  tabindex="0"
>
  {#if explainsWaits && shown === "details"}<WhyWaiting {lab} />{/if}
  {#if customPanel}
    {@render customPanel()}
  {:else if shown === "now"}
    {@render why?.()}
  {:else if shown === "events"}
    <EventsTab {lab} />
  {:else if shown === "details"}
    <LazyComponent load={() => import("./details/DetailsTab.svelte")} {lab} />
  {:else if shown === "znodes"}
    <LazyComponent load={() => import("../../stage/znodes/ZnodesTab.svelte")} {lab} />
  {:else}
    <LazyComponent load={() => import("./checks/ChecksTab.svelte")} {lab} {onshow} />
  {/if}
</div>

<style>
  .panel {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 1.125rem 1.25rem;
    overflow: hidden auto;
    overscroll-behavior: contain;
    scrollbar-width: thin;
    scroll-padding-block: 0.75rem;
    outline-offset: -0.1875rem;
    font-size: var(--t-13);
    line-height: 1.4;
    overflow-wrap: anywhere;
  }

  .panel:lang(zh) {
    line-height: 1.55;
  }
</style>
