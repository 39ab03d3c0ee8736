<!-- A bar with the logo. Pages use SiteHeader, which adds the navigation. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  type Props = {
    /** Makes the logo a link. */
    home?: string;
    children?: Snippet;
    /** Aligned to the right. */
    tools?: Snippet;
    below?: Snippet;
    slim?: boolean;
    hasLogo?: boolean;
  };
  let { home, children, tools, below, slim = false, hasLogo = true }: Props = $props();
</script>

<header>
  <div class={["row", { slim }]}>
    {#if hasLogo}
      <a class="brand" href={home}>
        <svg viewBox="0 0 30 30" aria-hidden="true">
          <path class="badge" d="M15 3 25.4 9v12L15 27 4.6 21V9Z" />
          <path class="letter" d="M10 10.5h10L10 19.5h10" />
        </svg>
        <span class="name">Zablab</span>
      </a>
    {/if}
    {@render children?.()}
    <div class="tools">{@render tools?.()}</div>
  </div>
  {@render below?.()}
</header>

<style>
  header {
    border-bottom: 1px solid var(--hair);
    background: var(--surface);
  }

  .row {
    display: flex;
    align-items: center;
    gap: 0.25rem;
    height: calc(3.25rem - 1px);
    padding: 0 0.875rem 0 1rem;
  }

  .slim {
    height: 2.75rem;
  }

  .brand {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.5rem;
    min-height: var(--control);
    margin-right: 0.625rem;
    color: inherit;
    font-size: 1.0625rem;
    font-weight: 800;
    letter-spacing: -0.01em;
    text-decoration: none;
  }

  svg {
    width: 1.6875rem;
    height: 1.6875rem;
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .badge {
    fill: var(--text);
    stroke: var(--text);
  }

  .letter {
    fill: none;
    stroke: var(--surface);
  }

  .tools {
    display: flex;
    flex: none;
    gap: 0.25rem;
    margin-left: auto;
  }

  @media print {
    header {
      display: none;
    }
  }

  @media (width < 45em) {
    .row {
      gap: 0;
      padding: 0 0.25rem 0 0.75rem;
    }

    .brand {
      gap: 0;
      margin-right: 0.125rem;
    }

    .name {
      font-size: 0;
    }

    .tools {
      gap: 0;
    }
  }

  /* Narrower tools leave room for the title. */
  @media (width < 22.5em) {
    .tools :global(.button.icon) {
      width: 2rem;
      min-width: 0;
    }
  }
</style>
