<!-- The servers of a scenario before it runs, grouped by site. -->
<script lang="ts">
  import type { Setup } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import EpochChip from "../../stage/pieces/EpochChip.svelte";
  import Piece from "../../stage/pieces/Piece.svelte";
  import { serverPiece } from "../../stage/pieces/server";
  import ZxidChip from "../../stage/pieces/ZxidChip.svelte";
  import LogsPreview from "./LogsPreview.svelte";

  let { setup }: { setup: Setup } = $props();

  const groups = $derived(
    [...setup.sites, null]
      .map((name) => ({ name, servers: setup.servers.filter(({ site }) => site === name) }))
      .filter(({ servers }) => servers.length > 0),
  );
  const observers = $derived(setup.servers.filter(({ observer }) => observer).length);
  const summary = $derived([
    t("preview.voters", { up: setup.voters_up, count: setup.voters }),
    ...(setup.quorum === null ? [] : [t("preview.quorum", { size: setup.quorum })]),
    ...(setup.hierarchy
      ? [t(`preview.${setup.hierarchy.has_quorum ? "hasQuorum" : "noQuorum"}`)]
      : []),
    ...(observers > 0 ? [t("preview.observers", { count: observers })] : []),
  ]);
  // The role of a server in an established ensemble is known only once the scenario runs.
  const running = $derived(setup.established ? "Standalone" : "Looking");
</script>

<section>
  <h3>{t("preview.title")}</h3>
  <div class="sites" aria-hidden="true">
    {#each groups as { name, servers } (name)}
      <div class={["site", { named: name !== null }]}>
        {#if name !== null}<bdi class="ellipsis">{name}</bdi>{/if}
        {#each servers as { sid, up, observer, epoch, last_zxid } (sid)}
          <div class="server">
            <Piece
              piece={serverPiece({ id: sid, look: up ? running : "Down", size: 28, observer })}
            />
            <span>
              <EpochChip {epoch} />
              {#if last_zxid}<ZxidChip zxid={last_zxid} />{/if}
            </span>
          </div>
        {/each}
      </div>
    {/each}
  </div>
  {#if setup.logs_editable}<LogsPreview {setup} />{/if}
  <p class="muted">{summary.join(" · ")}</p>
  {#if setup.established}<p class="muted">{t("preview.established")}</p>{/if}
</section>

<style>
  .sites,
  .site {
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    gap: 0.25rem;
  }

  .sites {
    margin-block: 0.5rem;
  }

  .named {
    flex-flow: column;
    padding: 0.1875rem;
    border: 1px solid var(--peg);
    border-radius: var(--r-m);
    background: var(--bg);
  }

  bdi {
    max-width: 6.5rem;
    align-self: center;
    font-size: var(--t-12);
    font-weight: 700;
  }

  .server {
    display: flex;
    align-items: center;
    gap: 0.1875rem;
    min-height: 3.25rem;
    padding: 0.1875rem;
    border: 1px solid var(--peg);
    border-radius: 0.625rem;
    background: var(--surface);
    box-shadow: 0 0.125rem 0 var(--peg);
  }

  span {
    display: grid;
    justify-items: center;
    gap: 0.125rem;
  }

  p {
    font-size: var(--t-13);
  }
</style>
