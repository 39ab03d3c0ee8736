<!-- The strip below the header, which says whether the page shows real servers. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import Icon from "../../ui/Icon.svelte";
  import type { IconName } from "../../ui/icons";
  import CodeText from "../../ui/CodeText.svelte";

  type Props = {
    tone: "real" | "past" | "simulated" | "warning";
    title: string;
    /** Text in backticks is shown as code. */
    text?: string;
    /** True if the text may contain user data, whose backticks must stay. */
    verbatim?: boolean;
    /** Without an icon, the banner shows a green light. */
    icon?: IconName | undefined;
    /** Buttons. */
    children?: Snippet | undefined;
  };
  let { tone, title, text = "", verbatim = false, icon, children }: Props = $props();
</script>

<section class="banner {tone} flex-row" aria-label={title}>
  {#if icon}<Icon name={icon} size={16} />{:else}<span class="light"></span>{/if}
  <p role={tone === "past" ? undefined : "status"}>
    <b>{title}</b>
    {#if verbatim}{text}{:else}<CodeText {text} />{/if}
  </p>
  {#if children}<div class="buttons">{@render children()}</div>{/if}
</section>

<style>
  .banner {
    grid-area: banner;
    gap: 0.25rem 0.625rem;
    min-height: 3rem;
    padding: 0.25rem 0.875rem 0.25rem 1.125rem;
    border-bottom: 1px solid var(--hair);
    font-size: var(--t-14);
    line-height: 1.35;
  }

  .real {
    border-color: var(--ink-btn);
    background: var(--ink-btn);
    color: var(--ink-btn-text);
  }

  .past {
    background: var(--spot);
  }

  .simulated {
    border-color: var(--line);
    background: repeating-linear-gradient(
      -45deg,
      var(--surface) 0 0.75rem,
      var(--groove) 0.75rem 1.5rem
    );
  }

  .warning {
    border-color: var(--danger);
    background: var(--danger-bg);
  }

  .light {
    flex: none;
    width: 0.625rem;
    height: 0.625rem;
    margin-inline: 0.1875rem;
    border-radius: 50%;
    background: var(--live);
    box-shadow: 0 0 0 0.25rem var(--live-glow);
  }

  p {
    flex: 1 1 12rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  b {
    margin-inline-end: 0.5rem;
    font-size: 0.9375rem;
  }

  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 0.625rem;
    margin-inline-start: auto;
  }

  :global([data-present]) .banner {
    min-height: 2.25rem;
  }

  @media (width < 45em) {
    .banner {
      padding-inline: 0.75rem 0.5rem;
      font-size: var(--t-13);
    }

    b {
      font-size: var(--t-14);
    }
  }
</style>
