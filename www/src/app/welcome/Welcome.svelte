<!-- The panel of a first visit: what the page is, the way to the course, and a question about the election. -->
<script lang="ts">
  import { tick, untrack } from "svelte";

  import { captionFor } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import type { LabApi } from "../../model/api";
  import Icon from "../../ui/Icon.svelte";
  import type { ExampleName } from "../examples";
  import { dismissWelcome } from "./dismissed";
  import { ElectionQuestion, type Guess } from "./question.svelte";

  type Props = { lab: LabApi; onexample: (name: ExampleName) => void; onclose: () => void };
  let { lab, onexample, onclose }: Props = $props();

  const NEXT_EXAMPLES = ["write", "lock"] as const;
  const question = new ElectionQuestion();
  let panel: HTMLElement;

  const phase = $derived(
    question.phase === "answered" && !question.isAnswerCurrent(lab) ? "finished" : question.phase,
  );
  const candidates = $derived(
    (lab.stepPicture?.servers ?? []).filter(({ sid }) => sid !== question.crashed),
  );

  const heading = $derived.by(() => {
    const { crashed, guess } = question;
    if (phase === "finished") return t("welcome.finished");
    if (phase === "asking")
      return crashed === null ? t("welcome.who") : t("welcome.whoNext", { server: `S${crashed}` });
    const leader = `S${question.leader}`;
    if (typeof guess !== "number") return t("welcome.elected", { leader });
    return t(guess === question.leader ? "welcome.right" : "welcome.wrong", {
      leader,
      guess: `S${guess}`,
    });
  });

  const detail = $derived.by(() => {
    if (phase === "finished") return t("welcome.hint");
    if (phase === "answered")
      return lab.stepPicture ? captionFor(lab.stepPicture, question.reason).text : "";
    if (question.decided) return t("welcome.decided");
    return t(lab.waitsFor("question") ? "welcome.paused" : "welcome.choose");
  });

  function choose(guess: Guess): void {
    question.choose(guess);
    lab.wait("question", false);
  }

  /** Moves the focus to the panel if the focused button is about to disappear. */
  function keepFocus(change: () => void): void {
    const hadFocus = panel.contains(document.activeElement);
    change();
    if (hadFocus)
      void tick().then(() => document.activeElement === document.body && panel?.focus());
  }

  function finish(): void {
    dismissWelcome();
    keepFocus(() => question.finish());
  }

  function close(): void {
    dismissWelcome();
    onclose();
  }

  $effect(() => {
    void lab.picture;
    untrack(() => keepFocus(() => question.update(lab)));
  });

  $effect(() =>
    untrack(() => {
      lab.setQuestion((next) => question.shouldPause(lab, next));
      return () => {
        lab.setQuestion(() => false);
        lab.wait("question", false);
      };
    }),
  );
</script>

<section bind:this={panel} aria-label={t("welcome.label")} tabindex="-1">
  <p class="intro">{t("page.tagline")} <a href="#/learn">{t("welcome.course")}</a></p>
  <div class="question">
    <div class="text" role="status">
      <h2>{heading}</h2>
      <p>{detail}</p>
    </div>
    <div class="buttons">
      {#if phase === "asking"}
        {#each candidates as { sid } (sid)}
          <button
            class="button"
            aria-pressed={question.guess === sid}
            aria-disabled={question.decided}
            onclick={() => choose(sid)}
          >
            S{sid}
          </button>
        {/each}
        <button
          class="button quiet"
          aria-disabled={question.decided}
          onclick={() => choose("skipped")}
        >
          {t("welcome.skip")}
        </button>
      {:else if phase === "finished"}
        {#each NEXT_EXAMPLES as name (name)}
          <button class="button" onclick={() => onexample(name)}>{t(`welcome.${name}`)}</button>
        {/each}
      {:else if question.crashed === null}
        <button class="button" onclick={() => lab.act(`crash ${question.leader}`)}>
          <Icon name="crash" size={16} />{t("welcome.crash")}
        </button>
      {:else}
        <button class="button" onclick={finish}>{t("welcome.continue")}</button>
      {/if}
    </div>
  </div>
  <button
    class="button quiet icon close"
    aria-label={t("welcome.close")}
    title={t("welcome.close")}
    onclick={close}
  >
    <Icon name="close" size={16} />
  </button>
</section>

<style>
  /* The height is fixed, so that the stage keeps its size when the text changes. */
  section {
    display: grid;
    flex: none;
    grid-template: "intro question close" 4.75rem / 16rem minmax(0, 1fr) auto;
    border: 1px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--surface);
    font-size: var(--t-13);
    line-height: 1.35;
    outline: none;
    overflow: hidden;
  }

  .intro {
    display: grid;
    grid-area: intro;
    align-content: center;
    justify-items: start;
    gap: 0.125rem;
    padding: 0 1rem;
    border-right: 1px solid var(--hair);
    background: var(--raised);
  }

  a {
    font-weight: 600;
  }

  .question {
    display: flex;
    grid-area: question;
    align-items: center;
    gap: 0.75rem;
    padding-left: 1.125rem;
  }

  .text {
    flex: 1;
    min-width: 0;
  }

  h2 {
    font-size: 0.9375rem;
    text-wrap: wrap;
  }

  .text p {
    margin-top: 0.125rem;
    color: var(--muted);
  }

  .buttons {
    display: flex;
    flex: none;
    gap: 0.375rem;
  }

  .close {
    grid-area: close;
    align-self: center;
    margin: 0 0.5rem 0 0.25rem;
  }

  @media (width < 45em) {
    section {
      grid-template: "intro close" 2.875rem "question question" 6.25rem / minmax(0, 1fr) auto;
      background: linear-gradient(var(--raised) 2.875rem, var(--surface) 0);
    }

    .intro {
      display: block;
      align-self: center;
      padding: 0 0 0 0.875rem;
      border: 0;
      font-size: var(--t-12);
    }

    .close {
      margin: 0;
    }

    .question {
      flex-direction: column;
      align-items: stretch;
      gap: 0;
      padding: 0.375rem 0.875rem 0.5rem;
    }

    .text p {
      margin: 0;
      font-size: var(--t-12);
    }

    .buttons .button {
      flex: 1;
    }
  }
</style>
