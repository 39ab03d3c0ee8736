<!-- Runs a client operation that zkCli lacks, such as a recipe. The client connects if necessary. -->
<script lang="ts">
  import type { ClientFrame } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import { needsConnect } from "../action-conditions";
  import { connectLine, type LineError } from "../script-lines";
  import CommandField from "./CommandField.svelte";
  import { submitLines } from "./submit";

  type Props = { lab: LabWith<"edits" | "dismiss">; client: ClientFrame; ondone: () => void };
  let { lab, client, ondone }: Props = $props();

  const MANAGES_SESSION = /^\S+:\s*(connect|disconnect|close|crash|pause|resume|cli)\b/;

  async function send(line: string): Promise<LineError | null> {
    const { name, paused } = client;
    const needsSession = line.startsWith(`${name}:`) && !MANAGES_SESSION.test(line);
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
