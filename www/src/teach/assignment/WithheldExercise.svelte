<!-- An exercise that stays at its question, even if its author has left the later steps visible. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { Lab } from "../../engine/model/lab.svelte";
  import { startWorker } from "../../engine/worker-client";
  import { t } from "../../i18n/t.svelte";
  import { ownLab } from "../../course/challenge/page-lab.svelte";
  import { readingTime } from "../../i18n/caption";
  import ExerciseCard from "../../lab/exercise/ExerciseCard.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import { openSource } from "../playlist/open-source";
  import RunView from "../playlist/RunView.svelte";

  type Props = {
    settings: Settings;
    source: string;
    choice: string | null;
    onchoose: (choice: string) => void;
  };
  let { settings, source, choice, onchoose }: Props = $props();

  const lab = new Lab(startWorker(), { readingTime, hidesFuture: true });
  ownLab(lab, () => settings.reduced);

  onMount(() => void openSource(lab, source));
</script>

<RequestError {lab} />
{#if lab.exercise}
  <ExerciseCard {lab} exercise={lab.exercise} records={false} withheld={{ choice, onchoose }} />
  <RunView {lab} seekable={lab.exercise.hidden} />
{:else if !lab.problem}
  <p class="playlist-slide muted" role="status">{t("playlist.loading")}</p>
{/if}
