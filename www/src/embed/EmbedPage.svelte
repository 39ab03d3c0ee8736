<!-- The lab as a part of somebody else's page. Its core is loaded when it comes into sight, or gets a command. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("runs");
</script>

<script lang="ts">
  import { untrack } from "svelte";

  import { Lab } from "../model/lab.svelte";
  import Icon from "../shell/Icon.svelte";
  import type { Settings } from "../shell/settings.svelte";
  import { Parent } from "./messages";
  import { optionsOf } from "./options";
  import Player from "./Player.svelte";
  import { Show, showTheme } from "./show.svelte";

  let { settings, visit }: { settings: Settings; visit: { link: string | null } } = $props();

  const { options, wrong } = optionsOf(window.location.search);
  const parent = new Parent(options.origin);
  if (options.theme) showTheme(options.theme);

  let show = $state.raw<Show | null>(null);
  const begin = (): Show => {
    if (show) return show;
    const lab = new Lab();
    Object.defineProperty(window, "zablab", { value: { lab }, configurable: true });
    lab.setReducedMotion(settings.reduced);
    show = new Show(lab, options, parent);
    void show.open(visit.link ?? options.lesson, options.step).then(() => {
      if (wrong.length > 0) lab.refuse(wrong.map((one) => t("embed.wrong", one)).join(" "));
    });
    return show;
  };
  $effect(() => {
    const { link } = visit;
    untrack(() => void show?.open(link, null));
  });
  $effect(() => show?.lab.setReducedMotion(settings.reduced));
  $effect(() => () => show?.lab.dispose());
  $effect(() => { document.title = t("page.title"); });

  let inSight = $state(false);
  const watch = (element: Element) => {
    const observer = new IntersectionObserver((changes) => {
      inSight = changes.at(-1)?.isIntersecting === true;
      if (inSight) begin();
    });
    observer.observe(element);
    return () => observer.disconnect();
  };
  // On another slide it stands still, and goes on when one comes back.
  $effect(() => {
    const [lab, covered] = [show?.lab, !inSight];
    if (lab?.playing || !covered) untrack(() => lab?.wait("page", covered));
  });

  const onmessage = (event: MessageEvent<unknown>): void => {
    const command = parent.read(event);
    if (command) void begin().obey(command);
  };
</script>

<svelte:window {onmessage} />

<main class="embed" {@attach watch}>
  <h1 class:aside={show}>{t("page.title")}</h1>
  {#if show}
    <Player {show} {options} {parent} />
  {:else}
    <button class="button primary" onclick={() => void begin().obey({ do: "play" })}><Icon name="play" />{t("time.play")}</button>
  {/if}
</main>

<style>
  .embed { position: relative; display: flex; flex-direction: column; justify-content: center; height: 100dvh; border: 1px solid var(--hair); background: var(--board); overflow: clip; }
  h1:not(.aside) { padding: 16px; font-size: var(--t-18); text-align: center; }
  button { align-self: center; min-height: 44px; }
</style>
