<!-- Announces that a challenge is solved, or that the chosen rule is refuted. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";

  type Props = { verdict: "broken" | "right" | "refuted"; animated: boolean };
  let { verdict, animated }: Props = $props();

  const isSolved = $derived(verdict !== "refuted");
</script>

<p class={["verdict", { solved: isSolved, animated }]} data-status>
  <span class="badge"><Icon name={isSolved ? "check" : "close"} size={28} /></span>
  <span>
    <b>{t(isSolved ? "challenge.verdict.solved" : "challenge.verdict.refuted")}</b>
    {t(`challenge.status.${verdict}`)}
  </span>
</p>

<style>
  .verdict {
    --tone: var(--danger);
    display: flex;
    align-items: center;
    gap: 0.75rem;
    padding: 0.75rem 0.875rem;
    border: 2px solid var(--tone);
    border-radius: var(--r-l);
    background: var(--danger-bg);
    font-size: var(--t-14);
    line-height: 1.25;
  }

  .solved {
    --tone: var(--ok);
    background: var(--ok-bg);
  }

  b {
    display: block;
    color: var(--tone);
    font-size: var(--t-24);
    font-weight: 800;
  }

  .badge {
    display: grid;
    flex: none;
    place-content: center;
    width: 2.75rem;
    height: 2.75rem;
    border-radius: 50%;
    background: var(--tone);
    color: var(--surface);
    forced-color-adjust: none;
  }

  .animated.solved .badge {
    animation: stamp 0.5s cubic-bezier(0.3, 1.6, 0.5, 1);
  }

  @keyframes stamp {
    from {
      transform: scale(0) rotate(-45deg);
    }
  }

  @media (width < 45em), (height < 36em) {
    .verdict {
      padding: 0.3125rem 0.625rem;
    }

    b {
      font-size: var(--t-18);
    }

    .badge {
      width: 2.125rem;
      height: 2.125rem;
    }
  }
</style>
