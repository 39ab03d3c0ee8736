<!-- Changes the number of servers and clients: with buttons, or on a phone with a menu. -->
<script lang="ts">
  import type { LabView } from "../../engine/model/api";
  import { FREE_PLAY, type FreePlaySize } from "../../engine/model/setups/free-play";
  import { SERVERS_MAX } from "../../engine/model/setups/presets";
  import { t } from "../../i18n/t.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import type { ActionController } from "./action-controller.svelte";

  type Props = {
    lab: LabView;
    actions: ActionController;
    /** Starts a new ensemble. Without it, clients can only be added. */
    onresize: ((size: FreePlaySize) => Promise<void>) | undefined;
  };
  let { lab, actions, onresize }: Props = $props();

  type Kind = keyof FreePlaySize;

  const servers = $derived(lab.stepPicture?.servers.length ?? 0);
  const clients = $derived(lab.stepPicture?.clients.length ?? 0);
  const counts: FreePlaySize = $derived({ servers, clients: Math.max(1, clients) });
  const kinds: Kind[] = $derived(onresize ? ["servers", "clients"] : ["clients"]);

  const canAdd = (kind: Kind): boolean => kind === "clients" || servers < SERVERS_MAX;
  const canRemove = (kind: Kind): boolean => onresize !== undefined && counts[kind] > 1;
  /** The lab opens with few controls, so a smaller ensemble is offered once a server is selected. */
  const offersRemoval = (kind: Kind): boolean =>
    canRemove(kind) && (counts[kind] !== FREE_PLAY[kind] || lab.selection?.kind === "server");

  /** A client joins the run. The servers are configured before they start, so they need a new one. */
  function change(kind: Kind, by: 1 | -1): void {
    if (kind === "clients" && by === 1) void actions.addClient();
    else if (onresize) void actions.resize(kind, by, onresize);
  }

  /** It must contain the button's visible words, in their order. */
  const buttonName = (kind: Kind): string =>
    kind === "servers" ? `${t("size.servers.button")} ${t("size.newRun")}` : t("size.clients.add");

  const entry = (kind: Kind, by: 1 | -1): MenuEntry => ({
    label: t(by === 1 ? `size.${kind}.add` : `size.${kind}.remove`),
    icon: by === 1 ? "plus" : "minus",
    onselect: () => change(kind, by),
  });
</script>

{#if viewport.phone}
  <Menu
    label={t("size.label")}
    class="button icon"
    items={kinds.flatMap((kind) => [
      ...(canAdd(kind) ? [entry(kind, 1)] : []),
      ...(canRemove(kind) ? [entry(kind, -1)] : []),
    ])}
  >
    {#snippet trigger()}<Icon name="plus" />{/snippet}
  </Menu>
{:else}
  {#each kinds as kind (kind)}
    <div>
      <!-- A click must not take the focus: Space would then repeat it instead of playing. -->
      <button
        class="button"
        aria-label={buttonName(kind)}
        title={t(`size.${kind}.add`)}
        disabled={!canAdd(kind)}
        onmousedown={(event) => event.preventDefault()}
        onclick={() => change(kind, 1)}
      >
        <Icon name="plus" size={14} />
        <span>
          {t(`size.${kind}`)}
          {#if kind === "servers"}<small class="muted">{t("size.newRun")}</small>{/if}
        </span>
      </button>
      <!-- It keeps its room, because the width of this corner decides where the pieces stand. -->
      <button
        class="button icon"
        style:visibility={offersRemoval(kind) ? undefined : "hidden"}
        aria-label={t(`size.${kind}.remove`)}
        title={t(`size.${kind}.remove`)}
        onmousedown={(event) => event.preventDefault()}
        onclick={() => change(kind, -1)}
      >
        <Icon name="minus" size={14} />
      </button>
    </div>
  {/each}
{/if}

<style>
  div {
    display: flex;
    gap: 0.25rem;
  }

  div > .button:not(.icon) {
    flex: 1;
    justify-content: start;
    gap: 0.25rem;
    padding: 0 0.625rem 0 0.5rem;
    font-size: var(--t-13);
    line-height: 1;
    text-align: start;
  }

  small {
    display: block;
    font-size: var(--t-12);
    font-weight: 400;
  }
</style>
