<!-- The answers of a challenge's question. Answers that have been refuted are marked. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Paragraphs from "../lesson/Paragraphs.svelte";
  import RichText from "../lesson/RichText.svelte";
  import { parseAnswer, replyOf, type Section } from "../lesson/parse-text";
  import Icon from "../../ui/Icon.svelte";
  import type { Challenge } from "./challenge.svelte";

  /** `section` is in the user's language. */
  let { challenge, section }: { challenge: Challenge; section: Section } = $props();
</script>

<div class="answers" role="group" aria-label={t("lesson.answers")}>
  {#each section.items.map(parseAnswer) as { key, label } (key)}
    {const isRejected = $derived(challenge.rejected.includes(key))}
    <button
      class={["button", { rejected: isRejected }]}
      data-answer={key}
      onclick={() => void challenge.choose(key)}
    >
      <span class="mark">
        {#if isRejected}<Icon name="close" size={16} />{/if}
      </span>
      <span>
        <RichText text={label} />
        {#if isRejected}<span class="visually-hidden">{t("challenge.refuted")}</span>{/if}
      </span>
    </button>
    <div class="objection" role="status">
      {#if key === challenge.rejected.at(-1)}
        <Paragraphs text={replyOf(section, "if", key)?.body ?? ""} />
      {/if}
    </div>
  {/each}
</div>

<style>
  .answers {
    display: grid;
    gap: 0.3125rem;
  }

  .button {
    justify-content: start;
    gap: 0.625rem;
    min-height: 2.75rem;
    padding-block: 0.375rem;
    font-size: 0.9375rem;
    font-weight: 500;
    line-height: 1.35;
    text-align: start;
    white-space: normal;
  }

  .mark {
    display: grid;
    flex: none;
    place-content: center;
    width: 1rem;
    height: 1rem;
    border: 1.5px solid var(--line);
    border-radius: 50%;
  }

  .rejected .mark {
    border-color: transparent;
  }

  .rejected .mark,
  .objection {
    color: var(--danger);
  }

  .objection {
    padding-inline: 0.75rem;
    font-size: var(--t-14);
  }
</style>
