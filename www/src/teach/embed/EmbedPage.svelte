<!-- The lab inside another page. The simulator loads when it scrolls into view or gets a command. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { Lab } from "../../engine/model/lab.svelte";
  import { startWorker } from "../../engine/worker-client";
  import { readingTime } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import { sweepIn, withSweep } from "../../lab/what-if/sweep-query";
  import Icon from "../../ui/Icon.svelte";
  import { applyTheme, type Settings } from "../../ui/settings.svelte";
  import { ParentChannel } from "./parent-channel";
  import { parseOptions } from "./url-options";
  import Player from "./Player.svelte";
  import { EmbedSession } from "./embed-session.svelte";

  let { settings, visit }: { settings: Settings; visit: { link: string | null } } = $props();

  const { options, invalid } = parseOptions(window.location.search);
  const parent = new ParentChannel(options.origin);
  if (options.theme) applyTheme(options.theme);

  let lab: Lab | undefined;
  let session = $state.raw<EmbedSession | null>(null);
  let isVisible = $state(false);

  /** Of a link's query, an embed uses only the sweep. */
  const withQuery = (link: string | null): string | null =>
    link && withSweep(link, sweepIn(window.location.hash));

  function ensureSession(): EmbedSession {
    if (session) return session;
    lab = new Lab(startWorker(), { readingTime, reducedMotion: settings.reduced });
    Object.defineProperty(window, "zablab", { value: { lab }, configurable: true });
    session = new EmbedSession(lab, options, parent);
    void session.open(withQuery(visit.link) ?? options.lesson, options.step).then(() => {
      const messages = invalid.map((option) => t("embed.invalidOption", option));
      if (messages.length > 0) lab?.refuse(messages.join(" "));
    });
    return session;
  }

  function observeVisibility(element: Element): () => void {
    const observer = new IntersectionObserver((entries) => {
      isVisible = entries.at(-1)?.isIntersecting === true;
      if (isVisible) ensureSession();
    });
    observer.observe(element);
    return () => observer.disconnect();
  }

  function onmessage(event: MessageEvent<unknown>): void {
    const command = parent.read(event);
    if (command) void ensureSession().execute(command);
  }

  $effect(() => {
    const { link } = visit;
    untrack(() => void session?.open(withQuery(link), null));
  });
  $effect(() => session?.lab.player.configure({ reducedMotion: settings.reduced }));
  $effect(() => () => lab?.dispose());
  $effect(() => {
    document.title = t("page.title");
  });
  // Playback pauses while the embed is out of view, for example on another slide.
  $effect(() => {
    const player = session?.lab.player;
    const isHidden = !isVisible;
    if (isHidden && session?.story) untrack(() => session?.story?.player.suspend());
    if (session?.lab.playing || !isHidden) untrack(() => player?.wait("page", isHidden));
  });
</script>

<svelte:window {onmessage} />

<main class="embed" {@attach observeVisibility}>
  <h1 class={{ "visually-hidden": session }}>{t("page.title")}</h1>
  {#if session}
    <Player {session} {options} {parent} />
  {:else}
    <button
      class="button primary large"
      onclick={() => void ensureSession().execute({ do: "play" })}
    >
      <Icon name="play" />{t("embed.play")}
    </button>
  {/if}
</main>

<style>
  .embed {
    --switch-width: 0rem;
    position: relative;
    display: flex;
    flex-direction: column;
    justify-content: center;
    height: 100dvh;
    border: 1px solid var(--hair);
    background: var(--board);
    overflow: clip;
  }

  h1:not(.visually-hidden) {
    padding: 1rem;
    font-size: 1.125rem;
    text-align: center;
  }

  button {
    align-self: center;
  }
</style>
