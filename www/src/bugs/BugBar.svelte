<!-- Above every run whose servers have a known bug: nobody shall take what they do for the protocol. It cannot be closed. -->
<script module lang="ts">
  import { loadBundles, t } from "../i18n/t.svelte";

  await loadBundles("runs");
</script>

<script lang="ts">
  import Icon from "../shell/Icon.svelte";
  import { bugSentence } from "./words";

  let { bugs, oncompare }: { bugs: readonly string[]; oncompare?: () => void } = $props();
</script>

<div class="bugs" role="note" aria-label={t("bugs.mode")}>
  <p>
    <strong>{t("bugs.mode")}</strong>
    {#each bugs as bug (bug)}<b lang="en">{bug}</b> <span>{bugSentence(bug)}</span>{/each}
  </p>
  {#if oncompare}
    <button class="button" data-twin aria-label={t("bugs.compare")} onclick={oncompare}>
      <Icon name="compare" size={16} /><span>{t("bugs.compare")}</span>
    </button>
  {/if}
</div>

<style>
  .bugs {
    display: flex;
    flex: none;
    order: -2;
    align-items: center;
    gap: 10px;
    margin-bottom: 8px;
    padding-inline-end: 4px;
    border: 2px solid var(--danger);
    border-radius: var(--r-m);
    background: var(--surface);
    font-size: var(--t-14);
    line-height: 1.4;
    overflow: hidden;
  }

  /* Barrier tape. */
  .bugs::before {
    flex: none;
    align-self: stretch;
    width: 36px;
    background: repeating-linear-gradient(-45deg, var(--danger) 0 7px, var(--surface) 7px 14px);
    content: "";
  }

  p { flex: 1; padding-block: 4px; }
  strong { color: var(--danger); font-weight: 800; letter-spacing: 0.02em; text-transform: uppercase; }
  b { margin-inline-start: 6px; }
  .button { flex: none; min-height: 28px; margin-block: 3px; box-shadow: none; outline-offset: -2px; }

  :global(.embed) .bugs { margin: 0; border-width: 0 0 2px; border-radius: 0; font-size: var(--t-12); }

  @media (width < 45em) {
    .bugs { gap: 8px; margin: 0; border-width: 2px 0; border-radius: 0; font-size: var(--t-12); }
    .bugs::before { width: 18px; }
    .button { min-height: 44px; margin: 0; border: 0; }
    .button span { display: none; }
  }

  @media (height < 25em) {
    p { padding-block: 1px; }
    p span { display: none; }
  }
</style>
