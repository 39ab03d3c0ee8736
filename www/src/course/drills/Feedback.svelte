<!-- The verdict on an answer, with the line of the rule that the core ran and the one that was chosen. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Lines from "../../lab/rules/Lines.svelte";
  import { listingOf } from "../../lab/rules/listings";
  import { excerpt, type Row, rowsOf } from "../../lab/rules/rows";
  import Sources from "../../lab/rules/Sources.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { getPresentation } from "../lesson/lecture-context";
  import { type Decision, lineOfChoice } from "./decisions";
  import { choiceName, explanationOf } from "./wording";

  type Props = { decision: Decision; choice: string; onnext: () => void };
  let { decision, choice, onnext }: Props = $props();

  const presentation = getPresentation();
  /** A remote reveals the answer without a choice, so a lecture always names it. */
  const isPresented = presentation !== undefined;

  let isWhole = $state(false);

  const { hits, answer } = $derived(decision);
  const isRight = $derived(choice === answer);
  const picked = $derived(isRight ? undefined : lineOfChoice(decision, choice));
  const names = $derived([...new Set(hits.map(({ line }) => listingOf(line)))]);
  const showsLines = $derived(isWhole || !presentation?.isProjected || presentation.showsRules);
  const verdict = $derived.by(() => {
    if (!isRight) return t("drill.answer", { answer: choiceName(answer) });
    return isPresented ? choiceName(answer) : t("drill.right");
  });
  const verdictId = $props.id();

  function isInExcerpt({ id, current, mark, count }: Row): boolean {
    const namesNewVote = id === "vote.again" && mark === "ran";
    return current || id === picked || namesNewVote || count !== undefined;
  }

  function reveal(button: HTMLElement): void {
    button.focus({ preventScroll: true });
    button.scrollIntoView({ block: "nearest" });
  }
</script>

<section class="drill-card drill-feedback">
  <div id={verdictId}>
    <h2 class={["drill-row", { "text-ok": isRight }]}>
      {#if isRight}<Icon name="check" size={22} />{/if}
      {verdict}
    </h2>
    <p>
      {#if !isRight}
        <span class="text-danger">{t("drill.wrong", { choice: choiceName(choice) })}</span>
      {/if}
      <CodeText text={explanationOf(decision)} />
    </p>
  </div>
  {#each showsLines ? names : [] as name (name)}
    {const rows = $derived(rowsOf(name, hits))}
    <div style:font-size="var(--t-14)">
      <Lines rows={isWhole ? rows : excerpt(rows, isInExcerpt)} {picked} notes={isWhole} />
      {#if isWhole}<Sources {name} />{/if}
    </div>
  {/each}
  <footer class="drill-row">
    <button class="button quiet" aria-pressed={isWhole} onclick={() => (isWhole = !isWhole)}>
      {t("rules.whole")}
    </button>
    <button
      class="button large primary"
      aria-describedby={verdictId}
      data-next
      onclick={onnext}
      style:scroll-margin="1.5rem"
      {@attach reveal}
    >
      {t("drill.next")}<Icon name="forward" size={16} />
    </button>
  </footer>
</section>
