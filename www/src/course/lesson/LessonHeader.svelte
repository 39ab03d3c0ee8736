<!-- A lesson's header, with its title and a menu of its steps that shows the progress. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import SiteHeader from "../../ui/SiteHeader.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import type { Place } from "../../ui/way-back";
  import { type LessonId, LESSONS } from "./catalogue";
  import type { Lesson } from "./lesson.svelte";
  import { stepAddress } from "./saved-step.svelte";
  import { plainText, sectionOf } from "./parse-text";

  type Props = {
    settings: Settings;
    open: { id: LessonId; lesson: Lesson } | null;
    /** The link to the short route that the user follows. */
    route: { label: string; href: string } | undefined;
    /** Opens the current run in the lab. */
    onlab: () => void;
  };
  let { settings, open, route, onlab }: Props = $props();

  const place = $derived.by((): Place | undefined => {
    if (!open) return undefined;
    return { kind: "lesson", id: open.id, address: stepAddress(open.id, open.lesson) };
  });

  function entriesOf(id: LessonId, lesson: Lesson): MenuEntry[] {
    const { steps, texts, practice } = lesson.content;
    const entries: MenuEntry[] = steps.map(({ name }, index) => ({
      label: `${index + 1}. ${plainText(sectionOf(texts[currentLanguage()], name)?.heading ?? "")}`,
      checked: !lesson.practice && index === lesson.at,
      onselect: () => void lesson.goTo(index),
    }));
    if (practice !== null) {
      const onselect = (): void => void lesson.startPractice();
      entries.push({ label: t("lesson.practice"), checked: lesson.practice !== null, onselect });
    }
    entries.push("separator", { label: t("story.lookCloser"), icon: "search", onselect: onlab });
    if (lesson.content.isShort) entries.push({ label: t("lesson.whole"), href: `#/lesson/${id}` });
    return route ? [...entries, route] : entries;
  }
</script>

<SiteHeader {settings} page="map" {place}>
  {#if open}
    <h1 class="page-title">
      <span>{t(open.lesson.content.isShort ? "lesson.short" : "kind.lesson")}</span>
      {plainText(open.lesson.content.texts[currentLanguage()].title)}
    </h1>
  {/if}
  {#snippet tools()}
    {#if open}
      {const { lesson } = $derived(open)}
      {const [at, all] = $derived([lesson.at + 1, lesson.content.steps.length])}
      {#if route}<a class="button quiet lab" href={route.href}>{route.label}</a>{/if}
      {#if open.id !== LESSONS[0]}
        <button class="button quiet lab" onclick={onlab}>
          <Icon name="search" size={16} />{t("story.lookCloser")}
        </button>
      {/if}
      {#if !lesson.content.isShort}
        <a class="button quiet lab" href="#/lecture/lesson/{open.id}/{lesson.step.name}">
          <Icon name="present" size={16} />{t("header.present")}
        </a>
      {/if}
      <Menu label={t("lesson.steps", { at, all })} align="end" items={entriesOf(open.id, lesson)}>
        {#snippet trigger()}
          <span class="progress">
            {#each { length: all }, index (index)}<i class={{ reached: index < at }}></i>{/each}
          </span>
          {at}/{all}
        {/snippet}
      </Menu>
    {/if}
  {/snippet}
</SiteHeader>

<style>
  .progress {
    display: flex;
    gap: 0.25rem;
  }

  i {
    width: 1rem;
    height: 0.4375rem;
    border-radius: 0.25rem;
    background: var(--peg);
  }

  .reached {
    background: var(--text);
  }

  @media (width < 60em) {
    .progress,
    .lab {
      display: none;
    }
  }
</style>
