<script lang="ts">
  import { flushSync, type Snippet } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import SiteHeader from "../../ui/SiteHeader.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Menu from "../../ui/Menu.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import type { Settings } from "../../ui/settings.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import InspectButton from "./InspectButton.svelte";
  import type { Workspace } from "./workspace.svelte";

  type Props = {
    settings: Settings;
    workspace: Workspace;
    page: "lab" | "live";
    title: string;
    /** The menu that the title opens. */
    items: readonly MenuEntry[];
    /** The buttons before and after the one for presentation mode. */
    before?: Snippet | undefined;
    after?: Snippet | undefined;
  };
  let { settings, workspace, page, title, items, before, after }: Props = $props();

  let inspectButton = $state<InspectButton>();

  /** Only a phone has that button in the header. */
  export function focusInspectButton(): void {
    inspectButton?.focus();
  }
</script>

<SiteHeader {settings} {page}>
  <span class="scenario">
    <Menu label={t("scenario.label", { title })} class="button quiet strong" {items}>
      {#snippet trigger()}<span class="title">{title}</span><Icon name="down" size={14} />{/snippet}
    </Menu>
  </span>
  {#snippet tools()}
    {@render before?.()}
    {#if !viewport.phone}
      <button class="button quiet" onclick={() => workspace.togglePresentation()}>
        <Icon name="present" />{t("header.present")}
      </button>
    {/if}
    {@render after?.()}
    {#if viewport.phone}<InspectButton bind:this={inspectButton} {workspace} />{/if}
  {/snippet}
  {#snippet settingsActions(close)}
    <button
      class="button quiet strong"
      onclick={() => {
        flushSync(close);
        workspace.dialog = "help";
      }}
    >
      <Icon name="help" />{t("header.help")}
    </button>
  {/snippet}
</SiteHeader>

<style>
  .scenario {
    display: flex;
    min-width: 0;
  }

  .title {
    overflow: hidden;
    font-size: 0.9375rem;
    font-weight: 700;
    line-height: 1.5;
    text-overflow: ellipsis;
  }
</style>
