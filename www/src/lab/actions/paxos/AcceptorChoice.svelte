<!-- Selects the acceptors that get a request. -->
<script lang="ts">
  import type { ServerFrame, Sid } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";

  type Props = { acceptors: readonly ServerFrame[]; chosen: Sid[] };
  let { acceptors, chosen = $bindable() }: Props = $props();

  function choose(sid: Sid, isOn: boolean): void {
    chosen = isOn ? [...chosen, sid] : chosen.filter((other) => other !== sid);
  }
</script>

<fieldset class="row">
  <legend>{t("actions.form.acceptors")}</legend>
  {#each acceptors as { sid, paxos } (sid)}
    <label class="checkbox">
      <input
        type="checkbox"
        value={sid}
        bind:checked={() => chosen.includes(sid), (isOn) => choose(sid, isOn)}
      />{paxos?.name}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0;
    font-size: var(--t-13);
    font-weight: 600;
  }
</style>
