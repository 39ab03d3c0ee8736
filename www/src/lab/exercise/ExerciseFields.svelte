<!-- Edits the exercise of a script. The script is the only state. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import type { Setup } from "../../engine/types";
  import { Refused } from "../../engine/worker-client";
  import { t } from "../../i18n/t.svelte";
  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import ExerciseForm from "./ExerciseForm.svelte";
  import { createPreview } from "./preview.svelte";
  import { askAfter, commandsOf, DEFAULTS, readSettings, writeSettings } from "./script-lines";

  type Props = { script: string; setup: Setup; onchange: (script: string) => void };
  let { script, setup, onchange }: Props = $props();

  const core = spareCore();
  onDestroy(() => core.close());

  let servers = $state.raw<readonly string[]>([]);

  const paxos = $derived(setup.kind === "paxos");
  const written = $derived(readSettings(script));
  const settings = $derived(written ?? { ...DEFAULTS, kind: paxos ? "chosen" : DEFAULTS.kind });
  const { commands, asked } = $derived(commandsOf(script));

  const preview = createPreview(
    () => (written ? script : writeSettings(script, settings)),
    async (played) => {
      try {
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
    {#if written}
      <button class="button quiet" onclick={() => onchange(writeSettings(script, null))}>
        {t("exercise.form.remove")}
      </button>
    {/if}
  </div>
  <ExerciseForm
    {settings}
    onchange={(changed) => onchange(writeSettings(script, changed))}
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
    value={asked !== null && asked >= 0 ? String(asked) : ""}
    onchange={({ currentTarget: { value } }) =>
      onchange(askAfter(script, value === "" ? null : Number(value)))}
  >
    <option value="">{t("exercise.form.start")}</option>
    {#each commands as { text }, index (index)}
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
