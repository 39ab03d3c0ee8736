<!-- The start of Review: the mixed sets, the wrong predictions, and every topic with its score. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { chapterOf } from "../lesson/catalogue";
  import { PATHS } from "../lesson/course-paths";
  import { clearProgress, knowsOnlyShort, results, scoreOf } from "../lesson/saved-progress";
  import { nextActivity } from "../outline/next-activity";
  import { leaveRoute } from "../outline/short-routes";
  import { isDrill, topicTitle } from "../problem/topics";
  import { forgetSeenStories } from "../stories/seen-stories";
  import Icon from "../../ui/Icon.svelte";
  import MissedQuestion from "./MissedQuestion.svelte";
  import { practiceAddress } from "./route";
  import { askedTopics, type Standing, standings, STREAK } from "./choose-next-topic";

  const SECTIONS = ["weak", "drills", "new", "solid"] as const;
  const sectionOf = ({ topic, level }: Standing): (typeof SECTIONS)[number] =>
    level !== "weak" && isDrill(topic) ? "drills" : level;

  const all = $derived(standings());
  /** Directly after the hour, the main set has only its topics. */
  const main = $derived(nextActivity().kind === "review" ? "hour" : "all");
  const groups = $derived([main, "finished", ...PATHS] as const);
  /** The latest first. */
  const wrong = $derived(
    results()
      .filter(({ kind, correct }) => kind === "question" && correct === 0)
      .reverse(),
  );

  function clear(): void {
    if (!window.confirm(t("practice.confirmClear"))) return;
    clearProgress();
    forgetSeenStories();
    window.location.hash = "#/learn";
  }
</script>

<div class="practice">
  <header>
    <h1>{t("nav.review")}</h1>
    <p class="muted">{t("practice.about")}</p>
  </header>
  <div class="course-links">
    {#each groups as group (group)}
      {const count = $derived(askedTopics(group).length)}
      {#if count > 0}
        <a
          class={["button", { primary: group === main }]}
          href={practiceAddress(group)}
          onclick={() => group === "hour" && leaveRoute("hour")}
        >
          <b>
            {#if group === "all" || group === "hour"}
              <Icon name="play" size={16} />{t("practice.all")}
            {:else}
              {t(group === "finished" ? "practice.finished" : `path.${group}`)}
            {/if}
          </b>
          {t("practice.topics", { count })}
        </a>
      {/if}
    {/each}
  </div>
  {#each SECTIONS as level (level)}
    {const topics = $derived(all.filter((one) => sectionOf(one) === level))}
    {#if topics.length > 0}
      <section data-level={level}>
        <h2>{t(level === "drills" ? "drills.title" : `practice.${level}`)}</h2>
        {#if level === "weak"}
          <p class="muted">
            {t("practice.weak.about", { count: STREAK })}
          </p>
        {/if}
        <ul class="plain-list">
          {#each topics as { topic, correct, tries, missed, missedIn } (topic)}
            <li>
              <a class="course-card" href={practiceAddress(topic)} data-topic={topic}>
                <b>{topicTitle(topic)}</b>
                {#if tries > 0}
                  <small>{t("practice.score", { correct, tries })}</small>
                {:else if missedIn.some((id) => id !== topic)}
                  {const lessons = $derived(
                    missedIn.map((id) => t("practice.lessonTitle", { title: topicTitle(id) })),
                  )}
                  <small>{t("practice.missedIn", { count: missed, lessons })}</small>
                {:else if missed > 0}
                  <small>{t("practice.missed", { count: missed })}</small>
                {:else if isDrill(topic)}
                  <small>{t(`drill.${topic}.about`)}</small>
                {:else}
                  <small>{t(`chapter.${chapterOf(topic).name}`)}</small>
                {/if}
              </a>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
    {#if level === "weak" && wrong.length > 0}
      <section>
        <h2>{t("review.missed")}</h2>
        <p class="muted">{t("review.score", scoreOf(results(), "question"))}</p>
        {#each wrong as { lesson, part, choice } (`${lesson} ${part}`)}
          <MissedQuestion
            {lesson}
            {part}
            {choice}
            prefersShort={knowsOnlyShort(lesson)}
            note={(label) => t("lesson.choice", { choice: label })}
          />
        {/each}
      </section>
    {/if}
  {/each}
  <p class="muted">
    {t("practice.stored")}
    <button class="button" onclick={clear}>{t("practice.clear")}</button>
  </p>
</div>
