<!-- A ready lecture with everything that belongs to it. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { keepAsDraft } from "../playlist/drafts";
  import { itemTitle } from "../playlist/items";
  import { itemMinutes, minutesOf } from "../playlist/estimate-duration";
  import { handoutSlides } from "./materials";
  import type { Playlist } from "../playlist/playlist-format";
  import ShareButton from "../playlist/ShareButton.svelte";
  import Markdown from "../slides/Markdown.svelte";
  import type { ReadyLecture } from "./lectures";

  let { ready, oncopy }: { ready: ReadyLecture; oncopy: (playlist: Playlist) => void } = $props();

  const { name, about, lecture } = $derived(ready);
  const { homework } = $derived(lecture);
  const [goals] = $derived(handoutSlides(lecture));
</script>

<section class="playlist-card" data-ready={name}>
  <h3>
    {lecture.title}
    <span class="muted">{t("playlist.minutes", { count: minutesOf(lecture) })}</span>
  </h3>
  <p class="muted">{about}</p>
  <div class="playlist-row">
    <a class="button primary" href="#/lecture/ready/{name}">
      <Icon name="present" size={16} />{t("header.present")}
    </a>
    <a class="button" href="#/learn/teach/notes/{name}">{t("notes.title")}</a>
    <a class="button" href="#/learn/handout/{name}">{t("ref.handout")}</a>
    <ShareButton
      playlist={homework}
      use="assignment"
      label={t("ready.assign")}
      offersWithholding
      onshared={keepAsDraft}
    />
    <button class="button" data-once onclick={() => oncopy(lecture)}>{t("playlist.copy")}</button>
  </div>
  <details class="teach-fold">
    <summary>{t("ready.contents")}</summary>
    <div class="playlist-stack">
      <Markdown text={goals?.text ?? ""} />
      <ol class="plain-list playlist-list">
        {#each lecture.items as item, index (index)}
          <li class="playlist-entry">
            <span>{itemTitle(item, [])}</span>
            <small class="muted">{t("playlist.minutes", { count: itemMinutes(item) })}</small>
          </li>
        {/each}
      </ol>
      <div><ShareButton playlist={lecture} use="lecture" /></div>
      <h4>{homework.title}</h4>
      <ol>
        {#each homework.items as item, index (index)}<li>{itemTitle(item, [])}</li>{/each}
      </ol>
      <p>
        <button class="button" data-once onclick={() => oncopy(homework)}>
          {t("ready.copyHomework")}
        </button>
      </p>
    </div>
  </details>
</section>
