<!-- The banner of a watched ensemble: whether the page can change it, and the way into the simulator. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import { viewport } from "../../../ui/breakpoints.svelte";
  import Banner from "../Banner.svelte";
  import SimulateButton from "./SimulateButton.svelte";
  import type { Watched } from "./watched-types";

  /** `compact` selects the short text. */
  type Props = { watched: Watched; compact: boolean; onerror: (message: string) => void };
  let { watched, compact, onerror }: Props = $props();

  const access = $derived(watched.allowsWrites ? "writes" : "reads");
</script>

<Banner
  tone="real"
  title={t("header.real")}
  text={t(compact || viewport.phone ? `watch.banner.${access}.short` : `watch.banner.${access}`)}
>
  <SimulateButton {watched} {onerror} />
</Banner>
