<!-- The header's search field. Enter opens the results. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "./Icon.svelte";
  import { QUERY_LENGTH_MAX, SECTIONS } from "./navigation";

  /** With `hasShortcut`, the slash key focuses the field. */
  let { hasShortcut }: { hasShortcut: boolean } = $props();

  let input: HTMLInputElement;

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    window.location.hash = `${SECTIONS.manual.search}?${new URLSearchParams({ q: input.value })}`;
    input.value = "";
  }

  function onkeydown(event: KeyboardEvent): void {
    const { key, target, ctrlKey, metaKey } = event;
    if (!hasShortcut || key !== "/" || ctrlKey || metaKey) return;
    if (target instanceof Element && target.closest("input, textarea, select, dialog")) return;
    event.preventDefault();
    input.focus();
  }
</script>

<svelte:window {onkeydown} />

<form role="search" aria-label={t("nav.search")} {onsubmit}>
  <Icon name="search" size={16} />
  <input
    bind:this={input}
    class="input"
    type="search"
    name="q"
    data-site-search
    autocomplete="off"
    maxlength={QUERY_LENGTH_MAX}
    aria-label={t("nav.search")}
    aria-keyshortcuts={hasShortcut ? "/" : undefined}
    placeholder={t("header.search")}
  />
</form>

<style>
  form {
    display: flex;
    align-items: center;
    width: clamp(2.5rem, 100vw - 55rem, 16rem);
  }

  /* Beside six sections, a narrow field covers them while it is in use. */
  @media (width < 63em) {
    form:focus-within {
      position: relative;
      width: 16rem;
      margin-inline-start: calc(max(2.5rem, 100vw - 55rem) - 16rem);
    }
  }

  form > :global(svg) {
    position: absolute;
    margin-inline-start: 0.625rem;
    color: var(--muted);
    pointer-events: none;
  }

  input {
    min-height: 0;
    height: 2rem;
    padding-inline-start: 2rem;
    text-overflow: ellipsis;
  }
</style>
