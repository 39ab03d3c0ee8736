<!-- Prepare and Accept for each proposer. Peers and crowds have only their menus. -->
<script lang="ts">
  import { untrack } from "svelte";

  import type { LabView } from "../../../engine/model/api";
  import { serverHost } from "../../../engine/model/hosts";
  import type { Sid } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import { placePermanentControls } from "../../../stage/ensemble/control-placement";
  import type { StageGeometry } from "../../../stage/ensemble/scene-items";
  import type { Box } from "../../../stage/pieces/marks";
  import type { ActionController } from "../action-controller.svelte";

  type Props = {
    lab: LabView;
    actions: ActionController;
    /** Null on a phone, whose stage has no free room. The buttons then have a row of their own. */
    geometry: StageGeometry | null;
  };
  let { lab, actions, geometry }: Props = $props();

  const PHASES = ["prepare", "accept"] as const;
  /** The buttons of more proposers would cover the picture. */
  const PROPOSERS_MAX = 2;

  let width = $state(0);
  let height = $state(0);

  const scale = $derived(geometry?.scale ?? 1);
  const layout = $derived(geometry?.scene?.layout);
  const proposers = $derived.by(() => {
    const all = lab.stepPicture?.servers.filter(({ paxos }) => paxos?.proposer && !paxos.acceptor);
    return all && all.length <= PROPOSERS_MAX ? all : [];
  });
  /** The buttons must not move while the run plays, so only the layout decides their places. */
  const places = $derived.by(() => {
    if (!layout) return [];
    const size = { width: width / scale, height: height / scale };
    const links = untrack(() => geometry?.scene?.links ?? []);
    const reserved = [...layout.reserved];
    return untrack(() => proposers).flatMap(({ sid }): { sid: Sid; box: Box }[] => {
      const cell = layout.servers.get(serverHost(sid));
      if (!cell) return [];
      const box = placePermanentControls(cell, size, { layout: { ...layout, reserved }, links });
      reserved.push(box);
      return [{ sid, box }];
    });
  });
</script>

{#snippet buttons(sid: Sid, isNamed: boolean)}
  {const proposer = $derived(proposers.find((one) => one.sid === sid))}
  {const paxos = $derived(proposer?.paxos)}
  <div class="phases" role="group" aria-label={t("actions.phases", { name: paxos?.name ?? "" })}>
    {#if isNamed}<b aria-hidden="true">{paxos?.name}</b>{/if}
    {#each PHASES as operation (operation)}
      <button
        class="button"
        disabled={!paxos?.up || proposer?.paused || (operation === "accept" && !paxos.up.ballot)}
        onclick={() => void actions.run({ form: { kind: "proposal", server: sid, operation } })}
      >
        {t(`action.${operation}`)}
      </button>
    {/each}
  </div>
{/snippet}

{#if geometry}
  <div class="layer cover" data-export="skip">
    {#each places as { sid, box } (sid)}
      <div
        class="place"
        style:left="{box.x * scale}px"
        style:top="{box.y * scale}px"
        bind:offsetWidth={width}
        bind:offsetHeight={height}
      >
        {@render buttons(sid, false)}
      </div>
    {/each}
  </div>
{:else if proposers.length > 0}
  <div class="row" data-export="skip">
    {#each proposers as { sid } (sid)}{@render buttons(sid, true)}{/each}
  </div>
{/if}

<style>
  .layer {
    pointer-events: none;
  }

  .place {
    position: absolute;
    pointer-events: auto;
  }

  .row {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-evenly;
    gap: 0.25rem;
    padding-bottom: 0.375rem;
  }

  .phases {
    display: flex;
    align-items: center;
    gap: 0.25rem;
    width: max-content;
    font-size: var(--t-13);
  }

  .button {
    padding: 0 0.5rem;
    font-size: inherit;
  }
</style>
