<!-- The legend: every symbol of the stage with its name and meaning. -->
<script lang="ts" module>
  import { loadBundles } from "../i18n/t.svelte";

  await loadBundles("pieces");
</script>

<script lang="ts">
  import { isKey, t } from "../i18n/t.svelte";
  import Piece from "../pieces/Piece.svelte";
  import { legendEntries } from "./legend";

  /** The width of the picture column, in sixteenths of a rem. */
  const PICTURE_WIDTH = 120;

  const groups = $derived(Object.entries(legendEntries()));
  const textOf = (key: string): string => (isKey(key) ? t(key) : "");
</script>

<main>
  <a href="#/lab">{t("pieces.back")}</a>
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

<style>
  main {
    max-width: 80rem;
    margin: 0 auto;
    padding: 1.25rem min(2rem, 4vw) 4rem;
  }

  a {
    display: inline-block;
    min-height: 1.5rem;
  }

  h1 {
    margin: 0.375rem 0;
    font-size: 1.75rem;
  }

  h2 {
    margin-top: 2.25rem;
    font-size: 1.1875rem;
  }

  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(23rem, 100%), 1fr));
    gap: 0.75rem;
    margin: 0.75rem 0 0;
  }

  div {
    position: relative;
    min-height: 6rem;
    padding: 0.75rem 1rem 0.75rem 9rem;
    border: 1px solid var(--hair);
    border-radius: var(--r-m);
    background: var(--board);
  }

  span {
    position: absolute;
    inset: 0 auto 0 0.75rem;
    display: grid;
    place-items: center;
    width: 7.5rem;
  }

  dt {
    font-weight: 700;
  }

  dd {
    margin: 0.125rem 0 0;
    line-height: 1.5;
  }
</style>
