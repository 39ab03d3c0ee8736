<!-- Creates a znode, or edits or deletes the selected one, and shows the reply. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import CodeField from "./CodeField.svelte";
  import { clientName, errorText } from "./labels";
  import { ROOT } from "./paths-and-search";
  import type { TreeSource } from "./tree-source.svelte";
  import { canSend, type Write, ZnodeWriter } from "./znode-writer.svelte";

  type Props = {
    lab: LabWith<"player" | "edits" | "dismiss">;
    source: TreeSource;
    /** The znode to edit, or the suggested parent of the new znode. */
    path: string;
    creating: boolean;
  };
  let { lab, source, path, creating }: Props = $props();

  const MODES = [
    "PERSISTENT",
    "PERSISTENT_SEQUENTIAL",
    "EPHEMERAL",
    "EPHEMERAL_SEQUENTIAL",
  ] as const;
  const NEW_CLIENT = "";

  const writer = $derived(new ZnodeWriter(lab));
  const znode = $derived(source.tree.get(path));
  const storedData = $derived(creating ? "" : (znode?.data ?? ""));
  // The fields start from the selection and are overwritten by typing.
  let data = $derived.by(() => {
    void path;
    return storedData;
  });
  let newPath = $derived(path === ROOT ? ROOT : `${path}/`);
  let mode = $state<(typeof MODES)[number]>("PERSISTENT");
  let pickedClient = $state<string | null>(null);

  const clients = $derived(source.clients.filter(canSend));
  const sender = $derived(
    pickedClient === NEW_CLIENT
      ? NEW_CLIENT
      : ((clients.find(({ name }) => name === pickedClient) ?? clients[0])?.name ?? NEW_CLIENT),
  );

  $effect(() => {
    void [path, creating];
    writer.reset();
  });

  let outcome = $state.raw<HTMLElement>();
  const status = $derived(writer.error ?? writer.request?.call.result);
  $effect(() => {
    if (status !== undefined) outcome?.scrollIntoView({ block: "nearest" });
  });

  function send(write: Write): void {
    const name = sender === NEW_CLIENT ? null : sender;
    if (name === null) pickedClient = null;
    void writer.send(name, write);
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    const flags = {
      ephemeral: mode.startsWith("EPHEMERAL"),
      sequential: mode.endsWith("SEQUENTIAL"),
    };
    send(creating ? { op: "create", path: newPath, data, ...flags } : { op: "set", path, data });
  }
</script>

<form class="znode-stack" aria-label={t(creating ? "data.form.new" : "data.form.edit")} {onsubmit}>
  {#if creating}
    <CodeField label={t("data.form.path")} name="path" bind:value={newPath} focused />
  {:else}
    <h2 class="mono"><bdi>{path}</bdi></h2>
  {/if}
  {#if creating || znode}
    <label class="field">
      {t("data.details.data")}
      <textarea
        class="mono"
        name="data"
        rows="2"
        autocapitalize="off"
        spellcheck="false"
        bind:value={data}
      ></textarea>
    </label>
    {#if creating}
      <label class="field">
        {t("data.form.mode")}
        <select name="mode" bind:value={mode}>
          {#each MODES as value (value)}<option {value}>{t(`data.mode.${value}`)}</option>{/each}
        </select>
      </label>
    {/if}
    <div class="znode-row actions">
      <label class="field">
        {t("data.form.client")}
        <select
          name="client"
          value={sender}
          onchange={(event) => (pickedClient = event.currentTarget.value)}
        >
          {#each clients as client (client.host)}
            <option value={client.name}>{clientName(client)}</option>
          {/each}
          <option value={NEW_CLIENT}>{t("data.form.newClient")}</option>
        </select>
      </label>
      <button class="button">{t(creating ? "data.form.create" : "data.form.save")}</button>
      {#if !creating && path !== ROOT}
        <button class="button" type="button" onclick={() => send({ op: "delete", path })}>
          {t("data.form.delete")}
        </button>
      {/if}
    </div>
  {/if}
  <div bind:this={outcome} class="znode-stack outcome" role="status">
    {#if writer.error}
      <p class="znode-error">{writer.error}</p>
    {:else if writer.request}
      {const { call, client } = $derived(writer.request)}
      {const args = $derived({ client: clientName(client), op: call.op })}
      {#if call.result === null}
        <p>{t("data.form.pending", args)}</p>
        <button class="button" type="button" onclick={() => void writer.awaitReply()}>
          {t("data.form.awaitReply")}
        </button>
      {:else if call.result === "OK"}
        <p class="znode-ok">{t("data.form.succeeded", args)}</p>
      {:else}
        <p class="znode-error">{errorText(call.result)}</p>
      {/if}
    {/if}
  </div>
</form>

<style>
  form {
    gap: 0.625rem;
    padding-top: 0.875rem;
    border-top: 1px solid var(--hair);
  }

  h2 {
    font-size: 0.875rem;
  }

  .actions {
    align-items: end;
  }

  .actions .button {
    margin-bottom: 0.125rem;
  }

  .outcome {
    justify-items: start;
  }
</style>
