<!-- What lies over the lab while it is asked for: the menu of a piece, and the dialogs. -->
<script lang="ts">
  import type { Lab } from "../model/lab.svelte";
  import type { Selection } from "../model/picture";
  import ActMenu from "./ActMenu.svelte";
  import type { Possible } from "./acts";
  import { EnsembleDialog, HelpDialog, SettingsDialog, ShareDialog } from "./dialogs";
  import type { Settings } from "./settings.svelte";
  import type { Asked } from "./TopBar.svelte";

  let { lab, settings, menu, asked, onbegin, onruns, onclose, onopened, oncompare, onleave, ondo }: {
    lab: Lab;
    settings: Settings;
    menu: { target: NonNullable<Selection>; x: number; y: number } | null;
    asked: Asked | null;
    onbegin: (script: string, acts: string[]) => Promise<void>;
    onruns: () => void;
    onclose: () => void;
    /** Another run is open by now. */
    onopened: () => void;
    /** Another run is to be shown beside this one. */
    oncompare: () => void;
    /** The menu is left. */
    onleave: () => void;
    ondo: (what: Possible) => void;
  } = $props();
</script>

{#if menu}
  {#key menu}<ActMenu {lab} target={menu.target} x={menu.x} y={menu.y} onclose={onleave} {ondo} />{/key}
{/if}
{#if asked === "ensemble" || asked === "open"}
  <EnsembleDialog {lab} opens={asked === "open"} {onclose} onchoose={onbegin} {onopened} {oncompare} />
{:else if asked === "share"}
  <ShareDialog {lab} {onclose} />
{:else if asked === "settings"}
  <SettingsDialog {settings} {onclose} />
{:else if asked === "help"}
  <HelpDialog {onclose} {onruns} />
{/if}
