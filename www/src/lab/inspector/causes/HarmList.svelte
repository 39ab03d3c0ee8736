<!-- The harms besides the explained one, in the order of time. A click shows the causes of one. -->
<script lang="ts">
  import { harmsOf, type Picture } from "../../../engine/model/picture/picture";
  import type { EndingFrame } from "../../../engine/types";
  import { endingText } from "../../../i18n/ending";
  import { t } from "../../../i18n/t.svelte";
  import { periodText } from "./wording";

  type Props = {
    scene: Picture;
    explained: EndingFrame | undefined;
    onchoose: (id: string) => void;
  };
  let { scene, explained, onchoose }: Props = $props();

  const harms = $derived(
    harmsOf(scene)
      .filter(({ id }) => id !== explained?.id)
      .sort((one, other) => one.from_us - other.from_us),
  );
</script>

{#if harms.length > 0}
  <section aria-label={t("why.harms")}>
    <h2>{t("why.harms")}</h2>
    <ol class="plain-list">
      {#each harms as harm (harm.id)}
        {const text = $derived(endingText(scene, harm)?.harm ?? "")}
        <li data-harm-kind={harm.kind}>
          <div>
            <small class="muted">{periodText(harm)}</small>
            <p class={{ "text-danger": harm.breaks_guarantee }}>{text}</p>
          </div>
          <button
            type="button"
            class="button"
            aria-label={t("why.harms.label", { harm: text })}
            onclick={() => onchoose(harm.id)}
          >
            {t("why.harms.explain")}
          </button>
        </li>
      {/each}
    </ol>
  </section>
{/if}

<style>
  h2 {
    margin-top: 0.75rem;
    font-size: var(--t-14);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    column-gap: 0.5rem;
    padding-block: 0.25rem;
    overflow-wrap: anywhere;
  }

  .button {
    padding-inline: 0.4375rem;
    font-size: var(--t-12);
  }

  @media (pointer: fine) {
    .button {
      --control: 1.75rem;
    }
  }
</style>
