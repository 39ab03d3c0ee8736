<!-- The page at `#/live`: the live ensemble if this tab has a token, and otherwise
     instructions or, without any servers, a recording. -->
<script lang="ts">
  import { untrack } from "svelte";

  import Instructions from "../real/live/Instructions.svelte";
  import { takeToken } from "../real/live/access-token";
  import LazyComponent from "../ui/LazyComponent.svelte";
  import type { Settings } from "../ui/settings.svelte";
  import { hasLiveEnsemble } from "./early-downloads";
  import LivePage from "./LivePage.svelte";

  /** `route` is a new object for each navigation. */
  let { settings, route }: { settings: Settings; route: { name: string } } = $props();

  const visible = $derived(route.name === "live");
  let token = $state<string | null>(null);

  $effect.pre(() => {
    if (route.name === "live") token = takeToken() ?? untrack(() => token);
  });
</script>

{#if token !== null}
  {#key token}<LivePage {settings} {token} {visible} />{/key}
{:else if visible && hasLiveEnsemble}
  <Instructions {settings} reason="noToken" />
{:else if visible}
  <LazyComponent load={() => import("./FailoverPage.svelte")} {settings} />
{/if}
