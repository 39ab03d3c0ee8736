<!-- The legend: every symbol of the stage with its name and meaning. -->
<script lang="ts" module></script>

<script lang="ts">
  import { t, tOptional } from "../i18n/t.svelte";
  import Piece from "../stage/pieces/Piece.svelte";
  import Styled from "../ui/Styled.svelte";
  import { legendEntries } from "./legend";
  import styles from "./legend.css?url";

  /** The width of the picture column, in sixteenths of a rem. */
  const PICTURE_WIDTH = 120;

  const groups = $derived(Object.entries(legendEntries()));
  const textOf = (key: `pieces.${string}`): string => tOptional(key) ?? "";
</script>

<Styled href={styles}>
  <main class="legend-page">
    <h1>{t("pieces.title")}</h1>
    <p class="muted">{t("pieces.lead")}</p>
    {#each groups as [group, entries] (group)}
      <section aria-labelledby="legend-{group}">
        <h2 id="legend-{group}">{textOf(`pieces.group.${group}`)}</h2>
        <dl>
          {#each entries as [id, piece] (id)}
            <div>
              <dt>
                <span><Piece {piece} scale={Math.min(1, PICTURE_WIDTH / piece.box.width)} /></span>
                {textOf(`pieces.${id}`)}
              </dt>
              <dd>{textOf(`pieces.${id}.is`)}</dd>
            </div>
          {/each}
        </dl>
      </section>
    {/each}
  </main>
</Styled>
