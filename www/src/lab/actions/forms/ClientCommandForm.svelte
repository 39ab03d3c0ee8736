<!-- Runs a client operation that zkCli lacks, such as a recipe. The client connects if necessary. -->
<script lang="ts">
  import type { ActionDetails, ClientFrame } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { needsConnect } from "../action-conditions";
  import { connectLine, type LineError } from "../script-lines";
  import CommandField from "./CommandField.svelte";
  import { submitLines } from "./submit";

  type Props = {
    lab: LabWith<"edits" | "queries" | "dismiss">;
    client: ClientFrame;
    ondone: () => void;
  };
  let { lab, client, ondone }: Props = $props();

  /** These requests open a session by themselves. */
  const CONNECTING = ["connect", "cli"];

  function usesSession({ keyword, category, target }: ActionDetails): boolean {
    if (category !== "request" || target.is !== "caller") return false;
    const isOwn = target.host.is === "client" && target.host.name === client.name;
    return isOwn && !CONNECTING.includes(keyword);
  }

  async function send(line: string): Promise<LineError | null> {
    const details = await lab.queries.describe(line);
    const needsSession = details !== null && usesSession(details);
    const { name, paused } = client;
    if (needsSession && paused)
      return { message: t("actions.form.error.paused", { name: name.toUpperCase() }) };
    const servers = lab.picture?.servers.map(({ sid }) => sid) ?? [];
    const connect = needsSession && needsConnect(client) ? [connectLine(name, servers)] : [];
    const failure = await submitLines(lab, [...connect, line]);
    if (failure === null) ondone();
    return failure;
  }
</script>

<CommandField client={client.name} {send} />
