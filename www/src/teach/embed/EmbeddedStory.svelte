<!-- A story in an embed, with its title and the embed's buttons above it. -->
<script lang="ts">
  import type { OpenStory } from "../../course/story-player/own-story";
  import LookCloserButton from "../../course/story-player/LookCloserButton.svelte";
  import StoryPlayer from "../../course/story-player/StoryPlayer.svelte";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { setPlainPicture } from "../../stage/plain-picture";
  import Icon from "../../ui/Icon.svelte";
  import RequestError from "../../ui/RequestError.svelte";
  import type { EmbedSession } from "./embed-session.svelte";

  type Props = {
    session: EmbedSession;
    story: OpenStory;
    hasKeys: boolean;
    onlookcloser: () => void;
  };
  let { session, story, hasKeys, onlookcloser }: Props = $props();

  const { lab } = $derived(session);
  const { text, player } = $derived(story);

  setPlainPicture();

  function toggleAutoplay(): void {
    if (player.isAutoplaying) player.isAutoplaying = false;
    else void player.startAutoplay();
  }
</script>

<div class="bar">
  <b class="ellipsis">{text[currentLanguage()].title}</b>
  <button
    class="button quiet"
    title={t("story.autoplay.help")}
    aria-pressed={player.isAutoplaying}
    onclick={toggleAutoplay}
  >
    <Icon name={player.isAutoplaying ? "pause" : "play"} size={14} />{t("story.autoplay")}
  </button>
  <LookCloserButton onclick={onlookcloser} />
  <a
    class="button quiet icon"
    href={session.pageLink}
    target="_blank"
    rel="noopener"
    aria-label={t("embed.open")}
    title={t("embed.open")}
  >
    <Icon name="expand" size={16} />
  </a>
</div>
<RequestError {lab} />
<div class="player flex-column">
  <StoryPlayer {lab} {text} {player} view={session.view} {hasKeys} />
</div>

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    padding: 0.125rem 0.25rem 0.125rem 0.875rem;
    border-bottom: 1px solid var(--hair);
    background: var(--surface);
  }

  b {
    flex: 1;
    font-size: var(--t-14);
  }

  .player {
    --story-border: 0;
    --story-radius: 0;
    flex: 1;
  }
</style>
