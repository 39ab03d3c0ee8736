<!-- Sends a request from a client, which is created or connected first if necessary. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import { serverHost } from "../../model/hosts";
  import type { Picture } from "../../model/picture";
  import type { Form } from "../available";
  import { hostName, needsConnect } from "../queries";
  import {
    connectLine,
    flagsOf,
    newClientName,
    type Operation,
    OPERATIONS,
    pathError,
    type RequestFields,
    requestLine,
    startingAt,
    takesValue,
  } from "../script";
  import CommandField from "./CommandField.svelte";
  import Replies from "./Replies.svelte";
  import { submitLines } from "./submit";

  type Props = {
    lab: LabApi;
    picture: Picture;
    initial: Form & { kind: "request" };
    staysOpen: boolean;
    ondone: () => void;
  };
  let { lab, picture, initial, staysOpen, ondone }: Props = $props();

  const id = $props.id();
  const start = untrack(() => initial);

  /** Prefers the given client, then one on the given server, then any that can send. */
  function initialClient(): string {
    const { clients } = picture;
    const usable = clients.filter(({ paused }) => !paused);
    const given = clients.find(({ host }) => host === start.client);
    const fallback =
      start.server === undefined
        ? (usable.find(({ state }) => state === "Connected") ?? usable[0])
        : usable.find(({ server }) => server === start.server);
    return (given ?? fallback)?.name ?? newClientName(clients);
  }

  let name = $state(untrack(initialClient));
  let operation = $state<Operation | "command">(start.operation ?? "create");
  const fields = $state<Omit<RequestFields, "operation">>({
    path: start.path ?? "/a",
    value: "",
    ephemeral: false,
    sequential: false,
    watch: start.watch ?? false,
  });
  let error = $state<string | null>(null);

  const client = $derived(picture.clients.find((other) => other.name === name));
  const newName = $derived(client ? newClientName(picture.clients) : name);
  const servers = $derived(
    startingAt(
      start.server,
      picture.servers.map(({ sid }) => sid),
    ),
  );

  function describe(clientName: string, server: number | null | undefined): string {
    const upper = clientName.toUpperCase();
    if (server === null || server === undefined) return upper;
    return t("actions.form.clientAt", {
      client: upper,
      server: hostName(serverHost(server), picture),
    });
  }

  async function submit(line: string): Promise<string | null> {
    if (!line.startsWith(`${name}:`)) return submitLines(lab, [line]);
    const managesSession = /^\S+:\s*(connect|disconnect|close|crash|pause|resume)\b/.test(line);
    if (client?.paused && !managesSession)
      return t("actions.form.error.paused", { name: name.toUpperCase() });
    const connects = !managesSession && (!client || needsConnect(client));
    return submitLines(lab, connects ? [connectLine(name, servers), line] : [line]);
  }

  async function send(line: string): Promise<string | null> {
    const failure = await submit(line);
    if (failure === null && !staysOpen) ondone();
    return failure;
  }

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (operation === "command") return;
    const request = { ...fields, operation };
    const invalid = pathError(request);
    error = invalid ? t(`actions.form.error.${invalid}`) : await send(requestLine(name, request));
  }
</script>

<div class="pair">
  <label class="field">
    {t("actions.form.client")}
    <select name="client" bind:value={name}>
      {#each picture.clients as option (option.name)}
        <option value={option.name}>
          {describe(option.name, option.state === "Connected" ? option.server : null)}
        </option>
      {/each}
      <option value={newName}>
        {t("actions.form.newClient", { client: describe(newName, servers[0]) })}
      </option>
    </select>
  </label>
  <label class="field">
    {t("actions.form.operation")}
    <select name="operation" bind:value={operation} onchange={() => (error = null)}>
      {#each Object.entries(OPERATIONS) as [keyword, apiName] (keyword)}
        <option value={keyword}>{apiName}</option>
      {/each}
      <option value="command">{t("actions.form.other")}</option>
    </select>
  </label>
</div>

{#if operation === "command"}
  <CommandField client={name} {send} />
{:else}
  <form novalidate {onsubmit} oninput={() => (error = null)}>
    <div class="pair">
      <label class="field">
        {t("actions.form.path")}
        <input
          class="mono"
          name="path"
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
          data-autofocus={start.operation === "set" ? undefined : ""}
          aria-invalid={error !== null}
          aria-describedby={error === null ? undefined : id}
          bind:value={fields.path}
        />
      </label>
      {#if takesValue(operation)}
        <label class="field">
          {t("actions.form.data")}
          <input
            class="mono"
            name="value"
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            data-autofocus
            bind:value={fields.value}
          />
        </label>
      {/if}
    </div>
    {#if error !== null}<p {id} role="alert">{error}</p>{/if}
    <div class="row">
      {#each flagsOf(operation) as flag (flag)}
        <label class="checkbox">
          <input type="checkbox" bind:checked={fields[flag]} />{t(`actions.form.${flag}`)}
        </label>
      {/each}
      <button type="submit" class="button">{t("actions.form.send")}</button>
    </div>
  </form>
{/if}

{#if staysOpen || (client && client.done.length + client.pending.length > 0)}
  <Replies {lab} {client} />
{/if}

<style>
  .pair {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.5rem;
  }

  input.mono {
    font-family: var(--mono);
  }
</style>
