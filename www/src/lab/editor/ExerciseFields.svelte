<!-- Edits the exercise of a script. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import type { Setup } from "../../engine/types";
  import { Refused } from "../../engine/worker-client";
  import { t } from "../../i18n/t.svelte";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import type { Draft } from "./draft.svelte";
  import ExerciseForm from "../exercise/ExerciseForm.svelte";
  import { createPreview } from "../exercise/preview.svelte";
  import { DEFAULTS, settingLines } from "../exercise/script-lines";

  let { draft, setup }: { draft: Draft; setup: Setup } = $props();

  const core = spareCore();
  onDestroy(() => core.close());

  let servers = $state.raw<readonly string[]>([]);

  const paxos = $derived(setup.kind === "paxos");
  const isWritten = $derived(draft.exercise !== null);
  const defaults = $derived({ ...DEFAULTS, kind: paxos ? "chosen" : DEFAULTS.kind } as const);
  const { commands = [], asked_after = null } = $derived({ ...draft.scenario?.exercise });

  const preview = createPreview(
    () => ({ script: draft.script, missing: isWritten ? null : settingLines(defaults) }),
    async ({ script, missing }) => {
      try {
        const edit = missing && { settings: missing };
        const { data: played = script } = edit
          ? await core.ask({ do: "rewrite", script, edit })
          : {};
        const { view, exercise } = await core.ask({ do: "open", played });
        servers = view.servers.map(({ sid }) => String(sid));
        return exercise ?? t("exercise.form.invalid");
      } catch (error) {
        const isUnmarked = error instanceof Refused && error.problem.line === undefined;
        return isUnmarked
          ? t("problem.refused", { message: error.problem.message })
          : t("exercise.form.invalid");
      }
    },
  );
</script>

<section>
  <div class="head">
    <h3>{t("exercise.form.heading")}</h3>
    {#if isWritten}
      <button class="button quiet" onclick={() => draft.removeExercise()}>
        {t("exercise.form.remove")}
      </button>
    {/if}
  </div>
  <ExerciseForm
    settings={draft.exercise ?? defaults}
    onchange={(changed) => void draft.setExercise(changed)}
    preview={preview.current}
    {servers}
    clients={setup.client_names}
    {paxos}
    primary={false}
    position={opensAt}
  />
</section>

{#snippet opensAt()}
  <select
    value={String(asked_after ?? "")}
    onchange={({ currentTarget: { value } }) => draft.askAfter(value === "" ? null : Number(value))}
  >
    <option value="">{t("exercise.form.start")}</option>
    {#each commands as text, index (index)}
      <option value={String(index)}>{t("exercise.form.afterLine", { text })}</option>
    {/each}
  </select>
{/snippet}

<style>
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--control);
  }
</style>
