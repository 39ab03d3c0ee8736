<script lang="ts">
  // The card of the first minute: a bet, its answer, one thing to try, and the doors to all the rest.
  import { tick, untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import { tellIn } from "../../i18n/tell";
  import type { LabApi } from "../../model/api";
  import { called, isUp, serverHost } from "../../model/hosts";
  import Icon from "../Icon.svelte";
  import { closeForGood } from "./closed";
  import Doors from "./Doors.svelte";
  import type { Choice, FirstMinute } from "./minute.svelte";
  import OpenRun from "./OpenRun.svelte";
  import { show } from "./prepared";

  let { lab, minute, covered, onuncover, onbegin, onbuild, onclose }: {
    lab: LabApi;
    minute: FirstMinute;
    /** True while something else has its place. A question that time stands still for is told all the same. */
    covered: boolean;
    onuncover: () => void;
    onbegin: (script: string, acts: string[]) => Promise<void>;
    onbuild: () => void;
    onclose: () => void;
  } = $props();

  const servers = $derived(lab.picture?.servers ?? []);
  const name = (sid: number | null): string => (sid === null ? "" : called(serverHost(sid), servers));
  // Before they start, all of them are down.
  const candidates = $derived(servers.filter((server) => minute.lost === null || isUp(server)));
  const why = $derived(lab.picture ? tellIn(lab.picture, minute.why).text : "");

  const question = $derived(minute.lost === null ? t("first.who") : t("first.next", { lost: name(minute.lost) }));
  const answer = $derived.by(() => {
    const leader = name(minute.leader);
    const { choice } = minute;
    if (typeof choice !== "number") return t("first.leads", { leader });
    return choice === minute.leader ? t("first.leads.right", { leader }) : t("first.leads.other", { leader, bet: name(choice) });
  });
  const held = $derived(lab.waitsFor("question"));
  const choose = (choice: Choice): void => {
    minute.choose(choice);
    lab.wait("question", false);
  };

  let card: HTMLElement;
  let opens = $state(false);

  $effect(() => {
    void lab.picture;
    untrack(() => {
      const before = minute.stage;
      const isInside = card.contains(document.activeElement);
      minute.see(lab);
      // What had the focus goes away with the question.
      if (isInside && minute.stage !== before) void tick().then(() => card.focus());
    });
  });

  $effect(() => {
    lab.setQuestion((next) => minute.holds(lab, next));
    // It may have waited for this card.
    untrack(() => lab.wait("question", false));
    return () => {
      lab.setQuestion(() => false);
      lab.wait("question", false);
    };
  });

  const leave = (): void => {
    closeForGood();
    onclose();
  };
  const turn = async (to: () => void): Promise<void> => {
    to();
    await tick();
    card.focus();
  };
  // He has seen it all then. The doors stay until he goes through one.
  const goOn = (): void => {
    closeForGood();
    void turn(() => minute.goOn());
  };
</script>

<div class="place" hidden={!minute.isTrueOf(lab)}>
  {#if covered && held}
    <p class="open">{t("first.held")} <button onclick={onuncover}>{t("first.choose")}</button></p>
  {/if}
  <section
    class="first" class:held data-stage={minute.stage} aria-label={t("first.title")} tabindex="-1" hidden={covered} bind:this={card}
  >
    <button class="button quiet close" aria-label={t("first.close")} title={t("first.close")} onclick={leave}>
      <Icon name="close" size={16} />
    </button>
    <div class="said" role="status">
      {#if minute.stage === "bet"}
        <h2>{question}</h2>
        <p>
          {t(held ? "first.held" : minute.late ? "first.late" : "first.how")}
          {#if !held && !minute.late}<a href="#/learn">{t("first.door.lesson")}</a>{/if}
        </p>
      {:else if minute.stage === "known"}
        <h2>{answer}</h2>
        <p>{why}</p>
      {:else if opens}
        <h2>{t("first.door.open")}</h2>
      {:else}
        <h2>{t("first.doors")}</h2>
        <p>{t("first.later", { place: t("top.ensemble") })}</p>
      {/if}
    </div>
    {#if minute.stage === "bet"}
      <div class="acts bets" role="group" aria-label={t("first.bet")}>
        {#each candidates as { sid } (sid)}
          <button
            class="button" data-bet={sid} aria-pressed={minute.choice === sid} aria-disabled={minute.late}
            onclick={() => choose(sid)}
          >{name(sid)}</button>
        {/each}
        <button
          class="button quiet" data-bet="none" aria-pressed={minute.choice === "none"} aria-disabled={minute.late}
          onclick={() => choose("none")}
        >{t("first.none")}</button>
      </div>
    {:else if minute.stage === "known"}
      <div class="acts">
        {#if minute.lost === null}
          <button class="button primary" data-try onclick={() => void lab.act(`crash ${minute.leader}`)}>{t("first.crash")}</button>
        {:else}
          <button class="button primary" data-on onclick={goOn}>{t("first.on")}</button>
        {/if}
      </div>
    {:else if opens}
      <OpenRun {lab} onopened={onclose} onback={() => void turn(() => { opens = false; })} />
    {:else}
      <Doors onshow={(what) => void show(lab, what, onbegin)} onopen={() => void turn(() => { opens = true; })} {onbuild} />
    {/if}
  </section>
</div>

<style>
  /* It looks at its own room: beside the stage it is narrow, under it wide. */
  .place {
    flex: none;
    container-type: inline-size;
  }

  :global(.middle) > .place {
    margin-bottom: 6px;
  }

  :global(.inspector) > .place {
    padding: 12px;
    border-top: 1px solid var(--hair);
  }

  .first {
    position: relative;
    display: grid;
    gap: 12px;
    padding: 12px 16px 16px;
    border: 1.5px solid var(--hair);
    border-radius: var(--r-l);
    background: var(--raised);
  }

  .first[hidden] {
    display: none;
  }

  /* It is the reader's turn. */
  .held {
    border-color: var(--text);
  }

  .open {
    padding: 0 14px 6px;
    font-weight: 600;
  }

  .open button {
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--link);
    text-decoration: underline;
    cursor: pointer;
  }

  .close {
    position: absolute;
    inset: 2px 2px auto auto;
  }

  h2 {
    padding-inline-end: 32px;
    font-size: var(--t-16);
    font-weight: 700;
    line-height: 1.4;
  }

  p {
    margin-top: 2px;
    font-size: var(--t-14);
    line-height: 1.45;
  }

  p a {
    color: var(--link);
  }

  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }

  .bets .button {
    flex: 1;
  }

  /* What was chosen is still to be seen when nothing can be chosen any more. */
  .bets [aria-disabled="true"][aria-pressed="true"] {
    border: 1.5px solid var(--text);
    color: var(--text);
  }

  @container (width >= 40em) {
    .first:not([data-stage="doors"]) {
      grid-template-columns: minmax(0, 1fr) auto;
      align-items: center;
      min-height: 5.5rem;
      padding-inline-end: 48px;
    }

    .bets .button {
      min-width: 4.5rem;
    }
  }

  @media (width < 45em) {
    .first {
      gap: 8px;
      padding-block: 8px 12px;
      border-width: 1.5px 0;
      border-radius: 0;
    }
  }
</style>
