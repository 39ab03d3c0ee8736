<!-- An election to look at, played once by a core of its own. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import { Lab } from "../model/lab.svelte";
  import type { Picture } from "../model/picture";
  import Icon from "../shell/Icon.svelte";
  import { readingMs, tellIn } from "../shell/narrator";
  import Stage from "../stage/Stage.svelte";

  let { reduced }: { reduced: boolean } = $props();

  const SCRIPT = "zablab script 1\ngiven servers 3\nstart all\nrun until all(s in all: serving(s)) within 5s\n";
  const lab = new Lab();
  const textOf = (picture: Picture): string => tellIn(picture, picture.moment?.told ?? []).text;
  lab.setReading((picture) => readingMs(textOf(picture)));
  lab.setQuestion((next) => next > lab.way);
  void lab.openPlayed(SCRIPT, untrack(() => reduced) ? Infinity : 3).then(() => { if (!reduced) lab.play(); });
  $effect(() => lab.setReducedMotion(reduced));
  $effect(() => () => lab.dispose());

  const toggle = (): void => {
    if (!lab.playing && (lab.waiting || lab.cursor.position >= lab.way)) lab.toStart();
    lab.toggle();
  };
</script>

<figure>
  <div class="scene" inert>
    {#if lab.picture}<Stage picture={lab.picture} selection={null} onselect={() => false} {reduced} corner={0} />{/if}
  </div>
  <figcaption>
    <p>{lab.failure ?? (lab.picture ? textOf(lab.picture) : "")}</p>
    <button class="button" aria-label={t(lab.playing ? "time.pause" : "time.play")} onclick={toggle}><Icon name={lab.playing ? "pause" : "play"} size={16} /></button>
  </figcaption>
</figure>

<style>
  .scene { position: relative; height: 20rem; border: 1px solid var(--hair); border-radius: var(--r-xl); background: var(--board); overflow: hidden; }
  figcaption { display: flex; align-items: start; justify-content: space-between; gap: 12px; height: 3.25rem; padding: 8px 4px 0; font-size: var(--t-14); font-weight: 600; line-height: 1.4; }
</style>
