<!-- The latest calls of the clients that a text names, or else of the first few. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { focusedHosts } from "../../stage/dimming";
  import ClientCalls from "../../stage/znodes/ClientCalls.svelte";
  import type { Spotlight } from "./spotlight";

  let { lab, spotlight }: { lab: LabView; spotlight: Spotlight } = $props();

  const CLIENTS_MAX = 4;

  const hosts = $derived.by(() => {
    const all = lab.stepPicture?.clients.map(({ host }) => host) ?? [];
    const named = all.filter((host) => spotlight.hosts.has(host));
    return (named.length > 0 ? named : all).slice(0, CLIENTS_MAX);
  });
</script>

<ClientCalls
  {lab}
  {hosts}
  focus={focusedHosts(spotlight)}
  timeouts={spotlight.evidence?.kind === "timeouts"}
  dense
/>
