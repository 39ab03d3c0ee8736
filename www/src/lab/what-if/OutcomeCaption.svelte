<!-- The outcome of the selected run. It is as high as the longest caption, so that nothing moves during a drag. -->
<script lang="ts">
  import { differenceOf } from "../../i18n/differences";
  import { t } from "../../i18n/t.svelte";
  import DifferenceLink from "../../ui/DifferenceLink.svelte";
  import type { CaptionText } from "./wording";

  type Props = {
    caption: CaptionText;
    all: readonly CaptionText[];
    isBroken?: boolean;
    /** Small, and without a box. */
    isPlain?: boolean;
  };
  let { caption, all, isBroken = false, isPlain = false }: Props = $props();

  /** A line must not break between a number and its unit. */
  const withUnitsJoined = (text: string): string => text.replace(/(\d) (m?s)\b/g, "$1\u00a0$2");

  const longest = (part: "headline" | "detail"): string =>
    withUnitsJoined(all.map((one) => one[part]).sort((a, b) => b.length - a.length)[0] ?? "");
  const link = $derived(all.some((one) => one.departures) ? ` ${t("caption.differs")}` : "");
</script>

<div class={["caption", { plain: isPlain }]}>
  <p data-outcome>
    <b class={{ "text-danger": isBroken }}>{withUnitsJoined(caption.headline)}</b>
    <span>
      {withUnitsJoined(caption.detail)}
      <DifferenceLink difference={differenceOf([], caption.departures)} />
    </span>
  </p>
  <p class="reserved" aria-hidden="true">
    <b data-text={longest("headline")}></b>
    <span data-text={longest("detail") + link}></span>
  </p>
</div>

<style>
  .caption {
    position: relative;
    display: grid;
    align-items: center;
    min-height: 4.75rem;
    padding: 0.625rem var(--inset);
    background: var(--surface);
    box-shadow: 0 0 0 1px var(--hair);
    overflow-wrap: anywhere;
  }

  p {
    display: grid;
    grid-area: 1 / 1;
    gap: 0.1875rem;
    line-height: 1.35;
  }

  b {
    font-size: 1.3125rem;
  }

  .plain {
    align-items: end;
    min-height: 0;
    padding: 0 0 0.375rem;
    background: none;
    box-shadow: none;
  }

  .plain p {
    gap: 0;
  }

  .plain b {
    font-size: 0.9375rem;
  }

  .plain span {
    font-size: var(--t-13);
  }

  .reserved {
    visibility: hidden;
  }

  [data-text]::before {
    content: attr(data-text);
  }

  @media (width < 45em) {
    b {
      font-size: var(--t-16);
    }

    span {
      font-size: var(--t-13);
    }
  }
</style>
