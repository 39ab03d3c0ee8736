<!-- A sweep of an author's run, in a simulator of its own. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { ownLab } from "../../course/challenge/page-lab.svelte";
  import { Lab } from "../../engine/model/lab.svelte";
  import type { Topic } from "../../engine/model/reruns/what-if.svelte";
  import { t } from "../../i18n/t.svelte";
  import InlineSweep from "../../lab/what-if/InlineSweep.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";

  let { settings, link, topic }: { settings: Settings; link: string; topic: Topic } = $props();

  const lab = new Lab();
  ownLab(lab, () => settings.reduced);

  let isOpen = $state(false);

  onMount(async () => {
    isOpen = await lab.opener.openLink(link);
  });
</script>

<RequestError {lab} />
{#if isOpen && !lab.futureHidden}
  <div class="board-frame"><InlineSweep {lab} {topic} /></div>
{:else if !isOpen && !lab.problem}
  <p class="playlist-slide muted" role="status">{t("playlist.loading")}</p>
{/if}
