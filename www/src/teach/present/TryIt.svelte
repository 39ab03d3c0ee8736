<!-- A copy of the presented run, on which the lecturer can try a student's idea. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { ownLab } from "../../course/challenge/page-lab.svelte";
  import { readingTime } from "../../i18n/caption";
  import { Lab } from "../../engine/model/lab.svelte";
  import { startWorker } from "../../engine/worker-client";
  import { t } from "../../i18n/t.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import RunView from "../playlist/RunView.svelte";

  /** `onfail` is called if the run could not be copied. */
  type Props = { settings: Settings; link: Promise<string | undefined>; onfail: () => void };
  let { settings, link, onfail }: Props = $props();

  const lab = new Lab(startWorker(), { readingTime });
  ownLab(lab, () => settings.reduced);
  onMount(async () => {
    const text = await link;
    if (text === undefined) onfail();
    else await lab.opener.openLink(text);
  });

  export const toggle = (): void => lab.player.toggle();
</script>

<RequestError {lab} />
<p class="playlist-passage" role="status">{t("lecture.tryIt.about")}</p>
<RunView {lab} />
