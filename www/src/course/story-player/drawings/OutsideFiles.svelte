<!-- A file system outside ZooKeeper, between the client that writes to it and the one that reads. -->
<script lang="ts">
  import type { Picture } from "../../../engine/model/picture/picture";
  import type { Host } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import { clientLook } from "../../../stage/pieces/client";
  import ClientPiece from "../../../stage/pieces/ClientPiece.svelte";
  import type { FilesDrawing } from "../../stories/drawing-declaration";
  import type { HostLabel } from "../../stories/scenario-text";
  import { labelOf } from "../host-labels";
  import { outsideState } from "./outside-files";

  type Props = {
    drawing: FilesDrawing;
    labels: readonly HostLabel[] | undefined;
    picture: Picture;
    isLarge: boolean;
  };
  let { drawing, labels, picture, isLarge }: Props = $props();

  const { files, write, read } = $derived(outsideState(drawing, picture));
  const missed = $derived(files.find(({ unread }) => unread)?.unread.trim());
</script>

{#snippet host(id: Host, lacks = "")}
  {const client = $derived(picture.clients.find((one) => one.host === id))}
  {#if client}
    <div class="host">
      <ClientPiece
        name={client.name.toUpperCase()}
        {...clientLook(client, picture.running.get(id))}
        scale={isLarge ? 0.9 : 0.6}
      />
      <p>
        <b>{labelOf(labels, id)}</b>
        {#if client.expired_unaware || client.state === "Expired"}
          <b class="text-danger">{t("stage.client.Expired")}</b>
        {/if}
        {#if lacks}<b class="text-danger">{t("drawing.files.lacks", { value: lacks })}</b>{/if}
      </p>
    </div>
  {/if}
{/snippet}

<div class={["files", { large: isLarge }]}>
  {@render host(drawing.writer)}
  <p class={["arrow", { idle: !write }]}>
    {#if write}
      <span>{t("drawing.files.write", { value: write.value ?? "" })}</span>
      <b>{t(write.result === "OK" ? "drawing.files.accepted" : "drawing.files.refused")}</b>
    {/if}
  </p>
  <div class="store">
    <b>{t("drawing.files")}</b>
    <span class="muted">{t("drawing.files.outside")}</span>
    {#each files as { path, content, unread } (path)}
      <p class={["file", { gone: content === null }]}>
        <code>{path}</code>
        {#if content !== null}<code>{content.slice(0, content.length - unread.length)}</code>{/if}
        {#if unread}<code class="unread text-danger">{unread}</code>{/if}
      </p>
      {#if unread}
        <b class="text-danger">{t("drawing.files.unread", { value: unread.trim() })}</b>
      {/if}
    {/each}
  </div>
  <p class={["arrow", { idle: !read }]}>
    {#if read}<span>{t("drawing.files.read", { value: read.found ?? "" })}</span>{/if}
  </p>
  {@render host(drawing.reader, missed)}
</div>

<style>
  .files {
    display: grid;
    grid-template-columns: 4.75em 1fr auto 1fr 4.75em;
    align-items: center;
    gap: 0.25em;
    min-height: 6.5em;
    text-align: center;
  }

  .host,
  .host p,
  .arrow,
  .store {
    display: flex;
    flex-direction: column;
    align-items: center;
  }

  .arrow {
    position: relative;
    justify-content: end;
    height: 5em;
    margin-bottom: 3em;
    padding-bottom: 0.375em;
    border-bottom: 2px solid var(--m-client);
  }

  .arrow::after {
    position: absolute;
    right: -1px;
    bottom: calc(-0.375rem - 1px);
    border: 0.375rem solid transparent;
    border-right: 0;
    border-left: 0.5rem solid var(--m-client);
    content: "";
  }

  .idle {
    visibility: hidden;
  }

  .store {
    gap: 0.1875em;
    padding: 0.375em 0.5em;
    border: 2px solid var(--line);
    border-radius: var(--r-m);
    background: var(--raised);
  }

  .file {
    display: flex;
    align-items: baseline;
    gap: 0.5em;
    padding: 0.125em 0.5em;
    border: 1px solid var(--line);
    border-top-right-radius: 0.625em;
    background: var(--surface);
  }

  code {
    padding: 0;
    background: none;
    font-size: 1em;
  }

  code + code {
    font-weight: 700;
  }

  .unread {
    padding-inline: 0.25em;
    border: 2px solid;
    border-radius: 0.25em;
  }

  .gone {
    border-style: dashed;
    color: var(--muted);
    text-decoration: line-through;
  }

  .large {
    grid-template-columns: 1fr;
    justify-items: center;
  }

  .large .host {
    flex-direction: row;
    gap: 0.75em;
    width: 50%;
    margin-left: calc(50% - 2.7rem);
  }

  .large .host p,
  .large .arrow {
    align-items: start;
  }

  .large .arrow {
    justify-content: center;
    justify-self: end;
    width: 50%;
    height: 3em;
    margin: 0;
    padding: 0 0 0 1em;
    border-bottom: 0;
    border-left: 2px solid var(--m-client);
  }

  .large .arrow::after {
    right: auto;
    bottom: -1px;
    left: calc(-0.375rem - 1px);
    border: 0.375rem solid transparent;
    border-top: 0.5rem solid var(--m-client);
    border-bottom: 0;
  }

  .large .store {
    min-width: 16em;
  }

  .large .file {
    font-size: var(--t-20);
  }
</style>
