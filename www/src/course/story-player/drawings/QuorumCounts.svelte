<!-- Each member list in use, with its groups, and whether its users have a quorum by that list. -->
<script lang="ts">
  import type { Picture } from "../../../engine/model/picture/picture";
  import { t } from "../../../i18n/t.svelte";
  import ClientPiece from "../../../stage/pieces/ClientPiece.svelte";
  import Piece from "../../../stage/pieces/Piece.svelte";
  import { pieceOf, serverPiece } from "../../../stage/pieces/server";
  import { quorumRows, type Seat } from "./quorum-rows";

  type Props = { picture: Picture; path: string | null; isLarge: boolean };
  let { picture, path, isLarge }: Props = $props();

  const size = $derived(isLarge ? 44 : 24);

  const seatPiece = ({ server, isCounted }: Seat) =>
    isCounted ? pieceOf(server, size) : serverPiece({ id: server.sid, look: "Off", size });
</script>

<div class={["lists", { large: isLarge }]}>
  {#each quorumRows(picture, path) as { title, groups, verdict, isQuorum, owner }, row (row)}
    <div class="list flex-row">
      <b class="title">{title}</b>
      <div class="groups">
        {#each groups as { seats, caption, hasMajority }, index (index)}
          <div class={["group", { boxed: caption !== null, enough: hasMajority }]}>
            {#if caption}<b class={hasMajority ? "text-ok" : "text-danger"}>{caption}</b>{/if}
            <div class="seats">
              {#each seats as seat (seat.server.sid)}<Piece piece={seatPiece(seat)} />{/each}
            </div>
          </div>
        {/each}
      </div>
      <b class="verdict {isQuorum ? 'text-ok' : 'text-danger'}">{verdict}</b>
      {#if owner && isLarge}
        <p class="owner">
          <ClientPiece name={owner} scale={0.6} />
          <b>{t("drawing.owns", { path: path ?? "" })}</b>
          <span class="muted">{t("stage.ephemeral")}</span>
        </p>
      {/if}
    </div>
  {/each}
</div>

<style>
  .lists {
    display: grid;
    gap: 0.25rem;
  }

  .list {
    justify-content: space-between;
    gap: 0.125rem 0.5rem;
  }

  .title {
    width: 100%;
  }

  .groups,
  .seats {
    display: flex;
    gap: 0.25em;
  }

  .groups {
    flex-wrap: wrap;
  }

  .seats {
    justify-content: center;
    padding-top: 0.5em;
  }

  .boxed {
    padding: 0.125em 0.375em 0.25em;
    border: 2px dashed var(--danger);
    border-radius: var(--r-s);
    text-align: center;
  }

  .boxed.enough {
    border: 2px solid var(--ok);
  }

  .owner {
    display: flex;
    align-items: center;
    gap: 0.5em;
  }

  .large {
    gap: 0.5rem;
  }

  .large .list {
    gap: 0.375rem;
    padding: 0.625rem 1rem;
    border: 1px solid var(--line);
    border-radius: var(--r-m);
  }

  .large .groups {
    gap: 0.75rem;
  }

  .large .seats {
    gap: 0.375rem;
    padding-top: 0.625rem;
  }

  .large .verdict {
    width: 100%;
    font-size: var(--t-18);
  }
</style>
