<!-- "Run without it": loads the run without a cause, and plays it beside the original. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import {
    type Omission,
    pairWithOriginal,
    requestWithout,
  } from "../../engine/model/reruns/run-without";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import { phraseText } from "../../i18n/phrase";
  import { t } from "../../i18n/t.svelte";
  import type { Level } from "../../stage/ensemble/detail-levels";
  import Dialog from "../../ui/Dialog.svelte";
  import PairedPlayer from "./PairedPlayer.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "queries">;
    omission: Omission;
    level: Level;
    /** Called when the other run has replaced the original on the stage. */
    oncontinued: () => void;
    /** Called when the user has continued in a run that is not a branch of the original. */
    onopened: () => void;
    onclose: () => void;
  };
  let { lab, omission, level, oncontinued, onopened, onclose }: Props = $props();

  const spare = spareCore();
  const loading = untrack(() => pairWithOriginal(lab, omission, spare)).finally(() =>
    spare.close(),
  );
  const name = untrack(() => {
    // Of "S2 was stopped and wiped", the other run leaves out only the second part.
    const omitted = omission.cause.omitted ?? omission.cause.phrase;
    const action = lab.stepPicture ? phraseText(lab.stepPicture, omitted) : "";
    return t("why.without.name", { action });
  });
  let isContinuing = $state(false);

  async function continueInOther(): Promise<void> {
    const { runs } = lab;
    isContinuing = true;
    if (await lab.edits.showOtherRun(requestWithout(omission, "branch"), name)) oncontinued();
    if (lab.runs === runs) onclose();
    else onopened();
  }

  onMount(() => {
    lab.player.pause();
    return () => spare.close();
  });

  // The browser's Back button can replace the run behind the dialog.
  $effect(() => {
    if (!isContinuing && lab.editCount !== omission.question.editCount) onclose();
  });
</script>

<Dialog title={t("why.without")} full {onclose}>
  {#await loading}
    <p role="status">{t("why.without.loading")}</p>
  {:then pair}
    <PairedPlayer {lab} {pair} {name} {level} comparison={omission.cause.comparison}>
      <button class="button" onclick={onclose}>{t("why.without.back")}</button>
      <button class="button" disabled={isContinuing} onclick={continueInOther}>
        {t("why.without.continue")}
      </button>
    </PairedPlayer>
  {:catch error}
    <p class="text-danger" role="alert">
      {t("why.without.failed", { error: error instanceof Error ? error.message : String(error) })}
    </p>
  {/await}
</Dialog>

<style>
  p {
    margin: auto;
  }
</style>
