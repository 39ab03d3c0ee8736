<!-- Chooses the stage's level of detail, and whose knowledge it shows. -->
<script lang="ts">
  import type { Host } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import { hostName, serverHost } from "../../engine/model/hosts";
  import { LEVELS } from "../../stage/ensemble/detail-levels";
  import { hasQuorumPair } from "../../stage/quorum/overlaps";
  import Icon from "../../ui/Icon.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import type { Workspace } from "./workspace.svelte";

  type Props = { lab: LabView; viewpoint: Host | null; workspace: Workspace };
  let { lab, viewpoint, workspace }: Props = $props();

  let open = $state(false);

  const nameOf = (host: Host): string => hostName(host, lab.stepPicture);
  const label = $derived(
    viewpoint ? t("viewpoint.of", { host: nameOf(viewpoint) }) : t("viewpoint.label"),
  );

  function choose(host: Host | null): void {
    workspace.viewpoint = host;
    workspace.show("servers");
  }

  function entries(): MenuEntry[] {
    const { servers = [], clients = [], real } = lab.stepPicture ?? {};
    const all = [...servers.map(({ sid }) => serverHost(sid)), ...clients.map(({ host }) => host)];
    // Without a recording, the messages of real servers are unknown.
    const hosts = real && !lab.recording ? [] : all;
    const levels = LEVELS.map((id) => ({
      label: t(`level.${id}`),
      checked: workspace.level === id,
      onselect: () => (workspace.level = id),
    }));
    const quorums = { label: t("view.quorum.show"), onselect: () => workspace.show("quorum") };
    return [
      { heading: t("level.label") },
      ...levels,
      { heading: t("viewpoint.label") },
      { label: t("viewpoint.all"), checked: viewpoint === null, onselect: () => choose(null) },
      ...hosts.map((host) => ({
        label: t("viewpoint.of", { host: nameOf(host) }),
        checked: viewpoint === host,
        onselect: () => choose(host),
      })),
      ...(hasQuorumPair(lab) && !lab.futureHidden ? ["separator" as const, quorums] : []),
    ];
  }
</script>

<Menu
  {label}
  class={viewport.phone ? "button quiet icon" : "button quiet"}
  align="end"
  items={open ? entries() : []}
  bind:open
>
  {#snippet trigger()}
    {#if viewport.phone}
      <Icon name="eye" size={18} />
    {:else}
      <span class="label">
        {#if !viewpoint}<Icon name="eye" size={16} />{/if}
        <span class="ellipsis">{label}</span>
      </span>
    {/if}
  {/snippet}
</Menu>

<style>
  /* The stage keeps this corner free, so a change of its width would move the pieces. */
  .label {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.4375rem;
    width: 7.4375rem;
    margin-inline: -0.375rem;
  }
</style>
