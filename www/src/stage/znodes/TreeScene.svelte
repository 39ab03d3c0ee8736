<!-- Draws a laid-out tree with its owners and watchers. -->
<script lang="ts">
  import type { ClientFrame } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import type { Selection } from "../../engine/model/picture/picture";
  import { DIMMED, isOutside } from "../dimming";
  import { clientLook } from "../pieces/client";
  import { isPlainPicture, pieceElement } from "../plain-picture";
  import ClientPiece from "../pieces/ClientPiece.svelte";
  import { rem } from "../../ui/measure";
  import { clientName, watchText } from "./labels";
  import type { PageItem, ZnodeItem } from "./visible-subtree";
  import OwnerStatus from "./OwnerStatus.svelte";
  import { parentOf, ROOT } from "./paths-and-search";
  import { type Box, type Marks, type Point, type Scene, visibleWatchers } from "./scene";
  import type { TreeSource } from "./tree-source.svelte";
  import TreeLines from "./TreeLines.svelte";
  import ZnodeCard from "./ZnodeCard.svelte";

  type Props = {
    scene: Scene;
    source: TreeSource;
    selection: Selection;
    /** The paths that the current step wrote or deleted. */
    changed: ReadonlySet<string>;
    marks: Marks;
    zxids: boolean;
    /** Whether each client that has ever run is running. */
    running: ReadonlyMap<string, boolean> | undefined;
    onselect: (selection: Selection) => void;
    onexpand: (path: string, expanded: boolean) => void;
    onpage: (item: PageItem) => void;
  };
  let {
    scene,
    source,
    selection,
    changed,
    marks,
    zxids,
    running,
    onselect,
    onexpand,
    onpage,
  }: Props = $props();

  const { focus, halos, paths, labels } = $derived(marks);
  const compact = $derived(scene.vertical);
  const selectedPath = $derived(selection?.kind === "znode" ? selection.path : null);
  const selectedHost = $derived(selection?.kind === "client" ? selection.host : null);

  const pawns = $derived([
    ...scene.owners.map(({ client }) => client),
    ...scene.watchers.flatMap(({ clients }) => clients),
  ]);
  const isOtherHost = $derived(
    isOutside(
      new Set(focus),
      pawns.map(({ host }) => host),
    ),
  );
  const isOtherPath = $derived(
    isOutside(
      new Set(paths),
      scene.nodes.flatMap(({ item }) => (item.kind === "znode" ? item.path : [])),
    ),
  );

  /** A znode stands out with its owner, and with a parent that is named. */
  function isDimmed({ path, owner }: ZnodeItem): boolean {
    if (changed.has(path) || path === selectedPath) return false;
    if (owner && pawns.some(({ host }) => focus?.has(host))) return isOtherHost(owner.host);
    return isOtherPath(path) && isOtherPath(parentOf(path));
  }

  const isPlain = isPlainPicture();
  const at = ({ x, y }: Point): string => `left:${rem(x)};top:${rem(y)}`;
  const inBox = (box: Box): string =>
    `${at(box)};width:${rem(box.width)};height:${rem(box.height)}`;
</script>

{#snippet pawn(client: ClientFrame, label: string, size: number)}
  {const selected = $derived(client.host === selectedHost)}
  {const { tag, attributes } = $derived(pieceElement(isPlain, selected))}
  <svelte:element
    this={tag}
    {...attributes}
    class={["plain-button client", { halo: halos?.includes(client.host) }]}
    data-host={client.host}
    aria-label={label}
    style:opacity={isOtherHost(client.host) ? DIMMED.host : undefined}
    onclick={() => onselect({ kind: "client", host: client.host })}
  >
    <ClientPiece
      name={clientName(client)}
      {...clientLook(client, running?.get(client.host))}
      expired={client.expired_unaware}
      scale={size}
    />
  </svelte:element>
{/snippet}

<div class="scene" style:width={rem(scene.width)} style:height={rem(scene.height)}>
  <TreeLines {scene} {source} />
  {#each scene.nodes as { item, box } (item.kind === "znode" ? item.path : item.kind + item.parent)}
    {#if item.kind === "znode"}
      {const { path, folded } = $derived(item)}
      {const selected = $derived(path === selectedPath)}
      <div class="placed" style={inBox(box)}>
        <ZnodeCard
          {item}
          compact={scene.hasCompactCards}
          {selected}
          changed={changed.has(path)}
          {zxids}
          named={paths?.includes(path) ?? false}
          dimmed={isDimmed(item)}
          onclick={() => onselect({ kind: "znode", path })}
        />
        {#if folded > 0 || (selected && !isPlain && path !== ROOT && item.children.length > 0)}
          <button
            class="fold"
            aria-expanded={folded === 0}
            aria-label={t(folded > 0 ? "data.unfold" : "data.fold", { path })}
            onclick={() => onexpand(path, folded > 0)}
          >
            {folded > 0 ? `+${folded}` : "−"}
          </button>
        {/if}
      </div>
    {:else}
      <button class="placed page" style={inBox(box)} onclick={() => onpage(item)}>
        {t(`data.page.${item.kind}`, { count: item.count })}
      </button>
    {/if}
  {/each}
  {#each scene.owners as { item, client, box, status } (item.path)}
    {const name = $derived(clientName(client))}
    {const card = $derived(scene.nodes.find((node) => node.item === item)?.box ?? box)}
    {#if !compact && item.znode}
      <span
        class="label owner"
        style={at({ x: box.x + box.width / 2, y: (card.y + card.height + box.y) / 2 + 2 })}
      >
        {t("data.owner")}
      </span>
    {/if}
    <div class="placed row" style={inBox(box)}>
      {@render pawn(
        client,
        t(item.znode ? "data.owns" : "data.owned", { client: name, path: item.path }),
        compact ? 0.74 : 1,
      )}
      {#if client.paused}
        <span class={["paused", { compact }]}>{t("data.paused")}</span>
      {:else if client.session && item.znode && item.znode.ephemeral_owner !== client.session}
        <span class={["paused", { compact }]} data-spoiler>{t("data.oldSession")}</span>
      {/if}
      {#if labels?.has(client.host)}
        <span class={["remark", { compact }]}>{labels.get(client.host)}</span>
      {/if}
    </div>
    <div class="placed row" style={inBox(status)}>
      <OwnerStatus {source} host={client.host} claim={item.claim} {compact} />
    </div>
  {/each}
  {#each scene.watchers as { path, clients, box } (path)}
    {const visible = $derived(visibleWatchers(clients))}
    <div class="placed row" style={inBox(box)}>
      {#each visible as client (client.host)}
        {@render pawn(client, t("data.watching", { client: clientName(client), path }), 0.74)}
      {/each}
      {#if visible.length < clients.length}<b>+{clients.length - visible.length}</b>{/if}
    </div>
  {/each}
  {#each scene.arrows as { label, target, clients }, index (index)}
    {#if source.isFiring(clients, target.path)}
      <span class="label fired" style={at(label)}>{t("stage.client.watchFires")}</span>
    {:else}
      <span class="label" style={at(label)}>{watchText(clients, target.path)}</span>
    {/if}
  {/each}
</div>

<style>
  .scene {
    position: relative;
    flex: none;
    margin: auto;
  }

  .placed,
  .label,
  .fold,
  .remark,
  .paused {
    position: absolute;
    white-space: nowrap;
  }

  .row {
    display: flex;
    align-items: center;
    justify-content: space-around;
    font-size: 0.8125rem;
  }

  .client {
    flex: none;
    border-radius: 0.75rem;
  }

  .halo {
    background: var(--glow);
    box-shadow: 0 0 0 0.25rem var(--glow);
  }

  .client[aria-pressed="true"] {
    outline: 0.1875rem solid var(--ring);
  }

  .label {
    color: var(--m-client);
    font-size: 0.8125rem;
    font-weight: 700;
    line-height: 1.25rem;
    transform: translate(-50%, -50%);
    pointer-events: none;
  }

  .fired {
    padding: 0 0.5rem;
    border-radius: 0.625rem;
    background: var(--m-client);
    color: var(--i-client);
  }

  .owner {
    background: var(--board);
    color: var(--muted);
    font-weight: 600;
  }

  /* A watch arrow and its label leave the pawn on the left. */
  .remark,
  .paused {
    top: 0.125rem;
    left: 100%;
    padding: 0 0.5rem;
    border-radius: 0.625rem;
    background: var(--ink-btn);
    color: var(--ink-btn-text);
    font-size: 0.75rem;
    font-weight: 700;
    line-height: 1.25rem;
  }

  .remark.compact {
    top: -0.875rem;
    right: 0;
    left: auto;
    line-height: 1rem;
  }

  .paused.compact {
    top: -1rem;
    right: 50%;
    left: auto;
    line-height: 1rem;
    transform: translateX(50%);
  }

  .page,
  .fold {
    border: 1px dashed var(--line);
    border-radius: 0.7475rem;
    background: var(--raised);
    font-size: 0.8125rem;
    font-weight: 600;
    cursor: pointer;
  }

  .page {
    padding: 0;
  }

  .fold {
    top: 50%;
    left: calc(100% + 0.5rem);
    min-width: 1.75rem;
    height: 1.75rem;
    padding: 0 0.25rem;
    transform: translateY(-50%);
  }
</style>
