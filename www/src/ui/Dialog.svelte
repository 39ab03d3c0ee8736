<!-- A modal dialog. The browser handles focus, Escape and the backdrop. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { t } from "../i18n/t.svelte";
  import Icon from "./Icon.svelte";

  type Props = {
    title: string;
    wide?: boolean;
    /** Fills the window, as a flex column. */
    full?: boolean;
    onclose: () => void;
    /** Controls beside the title. On a phone, they take its place. */
    tools?: Snippet;
    children: Snippet;
  };
  let { title, wide = false, full = false, onclose, tools, children }: Props = $props();

  const titleId = $props.id();
  let dialog = $state<HTMLDialogElement>();

  $effect(() => {
    const opener = document.activeElement;
    dialog?.showModal();
    // The browser restores the focus on close(), but not when an open dialog is removed.
    return () => {
      if (opener instanceof HTMLElement) queueMicrotask(() => restoreFocus(opener));
    };
  });

  function restoreFocus(opener: HTMLElement): void {
    if (document.activeElement === document.body) opener.focus();
  }
</script>

<dialog bind:this={dialog} class={{ wide, full }} aria-labelledby={titleId} {onclose}>
  <div class={["head", { "has-tools": tools }]}>
    <h2 id={titleId}>{title}</h2>
    {#if tools}<div class="tools flex-row">{@render tools()}</div>{/if}
    <button
      class="button quiet icon"
      aria-label={t("dialog.close")}
      onclick={() => dialog?.close()}
    >
      <Icon name="close" />
    </button>
  </div>
  {@render children()}
</dialog>

<style>
  dialog {
    width: min(35rem, 100vw - 1.5rem);
    max-width: none;
    max-height: calc(100dvh - 1.5rem);
    margin: auto;
    padding: 1.125rem 1.5rem 1.5rem;
    border: 1px solid var(--peg);
    border-radius: var(--r-xl);
    background: var(--surface);
    box-shadow: 0 var(--lip-m) 0 var(--shadow2);
    color: var(--text);
    overflow: auto;
  }

  dialog::backdrop {
    background: var(--backdrop);
  }

  .wide {
    width: min(57rem, 100vw - 1.5rem);
  }

  .full[open] {
    display: flex;
    flex-direction: column;
    width: calc(100vw - 1.5rem);
    height: 100dvh;
    padding: 0.5rem 1rem;
  }

  .full .head {
    margin-bottom: 0.25rem;
  }

  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0.75rem;
    margin: 0 -0.5rem 0.75rem 0;
  }

  .tools {
    flex: 1;
    gap: 0.25rem 1.25rem;
    min-width: 0;
  }

  h2 {
    font-size: 1.1875rem;
  }

  @media (width < 45em) {
    .has-tools {
      align-items: start;
      padding-top: 0.375rem;
    }

    .has-tools h2 {
      display: none;
    }

    dialog {
      padding-inline: 1rem;
    }

    .full[open] {
      width: 100vw;
      max-height: none;
      padding: 0 0.5rem 0.25rem;
      border: 0;
      border-radius: 0;
    }
  }
</style>
