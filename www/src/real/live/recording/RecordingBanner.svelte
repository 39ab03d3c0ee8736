<!-- Says that the stage does not show the present: it shows the past, a simulation or a saved file. -->
<script lang="ts">
  import { formatSeconds } from "../../../i18n/format";
  import { currentLanguage, t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import Banner from "../Banner.svelte";
  import type { RecordedLab } from "./recorded-lab";
  import MarkerMenu from "./MarkerMenu.svelte";
  import ReplayButtons from "./ReplayButtons.svelte";
  import { isFault } from "./long-recording-window";
  import { ageText, markerText } from "./wording";

  type Props = {
    lab: RecordedLab;
    oncompare: () => void;
    /** Called when a button has replaced the banner, which removes the button. */
    onleave: () => void;
  };
  let { lab, oncompare, onleave }: Props = $props();

  let now = $state(Date.now());
  $effect(() => {
    if (lab.backend.mode !== "past") return;
    now = Date.now();
    const timer = setInterval(() => (now = Date.now()), 1000);
    return () => clearInterval(timer);
  });

  const date = $derived(
    new Date(lab.backend.startTime).toLocaleString(currentLanguage(), {
      dateStyle: "medium",
      timeStyle: "short",
    }),
  );

  /** Describes the race or the fault that the cursor is on, or else the file. */
  const fileText = $derived.by(() => {
    const here = lab.backend.markers.filter(
      ({ step }) => step === lab.backend.firstStep + lab.position,
    );
    const race = here.find(({ kind }) => kind === "race");
    if (race) return markerText(race);
    const fault = here.find(isFault);
    if (!fault) return t("recording.file.text", { date });
    const isFirst = fault === lab.backend.markers.find(isFault);
    return t(isFirst ? "recording.file.firstFault" : "recording.file.fault", {
      fault: markerText(fault),
    });
  });

  async function simulate(): Promise<void> {
    lab.player.pause();
    if (await lab.backend.simulateFromHere()) onleave();
  }

  function goBack(): void {
    if (lab.backend.isFile) void lab.edits.switchBranch(0, { atFork: true });
    else lab.backend.backToNow();
    onleave();
  }
</script>

{#snippet back()}
  <button class="button primary" onclick={goBack}>
    <Icon name={lab.backend.isFile ? "undo" : "end"} size={16} />
    {t(lab.backend.isFile ? "recording.backToRecording" : "recording.backToNow")}
  </button>
{/snippet}

{#snippet branch()}
  <MarkerMenu {lab} />
  <button class="button" onclick={simulate}>
    <Icon name="branch" size={16} />{t("recording.simulate")}
  </button>
{/snippet}

{#if lab.backend.mode === "simulated"}
  <Banner
    tone="simulated"
    icon="branch"
    title={t("recording.simulated", { time: formatSeconds(lab.backend.forkTime) })}
    text={t(lab.backend.isFile ? "recording.simulated.fileText" : "recording.simulated.text")}
  >
    <button class="button" onclick={oncompare}>
      <Icon name="compare" size={16} />{t("recording.compare")}
    </button>
    {@render back()}
  </Banner>
{:else if lab.backend.mode === "file"}
  <Banner tone="past" icon="clock" title={t("recording.title")} text={fileText} verbatim>
    {@render branch()}
  </Banner>
{:else}
  <Banner
    tone="past"
    icon="undo"
    title={ageText(now - lab.backend.startTime - (lab.picture?.at_us ?? 0) / 1000)}
    text={t("recording.past.text")}
  >
    <ReplayButtons {lab} onplay={onleave} />
    {@render branch()}
    {@render back()}
  </Banner>
{/if}
