<!-- Connects a client, or a new one, to the chosen servers. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { hostName, serverHost } from "../../../engine/model/hosts";
  import type { Picture } from "../../../engine/model/picture/picture";
  import type { Form } from "../available-actions";
  import { lastingConnectLine, newClientName, startingAt } from "../script-lines";
  import { submitLines } from "./submit";

  type Props = {
    lab: LabWith<"edits" | "dismiss">;
    picture: Picture;
    initial: Form & { kind: "connect" };
    ondone: () => void;
  };
  let { lab, picture, initial, ondone }: Props = $props();

  const servers = untrack(() => picture.servers.map(({ sid }) => sid));
  let chosen = $state(servers);
  let first = $state(untrack(() => initial.server ?? servers[0]));
  let error = $state<string | null>(null);

  function choose(sid: number, isOn: boolean): void {
    chosen = servers.filter((other) => (other === sid ? isOn : chosen.includes(other)));
  }

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const name =
      picture.clients.find(({ host }) => host === initial.client)?.name ??
      newClientName(picture.clients);
    const list = startingAt(
      first,
      servers.filter((sid) => sid === first || chosen.includes(sid)),
    );
    error = (await submitLines(lab, [lastingConnectLine(name, list)]))?.message ?? null;
    if (error === null) ondone();
  }
</script>

<form {onsubmit}>
  <label class="field">
    {t("actions.form.firstServer")}
    <select name="first" bind:value={first}>
      {#each servers as sid (sid)}
        <option value={sid}>
          {hostName(serverHost(sid), picture)}
        </option>
      {/each}
    </select>
  </label>
  {#if servers.length > 1}
    <fieldset class="row">
      <legend>{t("actions.form.fallbackServers")}</legend>
      {#each servers as sid (sid)}
        <label class="checkbox" hidden={sid === first}>
          <input
            type="checkbox"
            value={sid}
            bind:checked={() => chosen.includes(sid), (isOn) => choose(sid, isOn)}
          />{hostName(serverHost(sid), picture)}
        </label>
      {/each}
    </fieldset>
  {/if}
  {#if error !== null}<p role="alert">{error}</p>{/if}
  <button type="submit" class="button">{t("action.connect")}</button>
</form>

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

  [hidden] {
    display: none;
  }
</style>
