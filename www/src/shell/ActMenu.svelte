<script lang="ts">
  // What can be done to one thing on the stage, at the place where it was asked for.
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import type { Selection } from "../model/picture";
  import { ACT_ICONS, actsFor, endsOf, type Possible, possible } from "./acts";
  import Icon from "./Icon.svelte";

  let { lab, target, x, y, onclose, ondo }: {
    lab: LabApi; target: NonNullable<Selection>; x: number; y: number;
    onclose: () => void; ondo: (what: Possible) => void;
  } = $props();

  const acts = $derived.by(() => {
    const { picture } = lab;
    return picture ? [...actsFor(target, picture), "more" as const].map((act) => possible(act, target, picture)) : [];
  });
  const before = document.activeElement;

  const close = (): void => {
    onclose();
    if (before instanceof HTMLElement) before.focus();
  };
  const choose = (what: Possible): void => {
    if (!("doing" in what)) return;
    close();
    ondo(what);
  };
  /** Shown whole, wherever it was asked for. */
  const placed = (menu: HTMLElement): (() => void) => {
    place(menu);
    menu.querySelector<HTMLElement>("button")?.focus();
    // What mends a fault comes later.
    const sizes = new ResizeObserver(() => place(menu));
    sizes.observe(menu);
    return () => sizes.disconnect();
  };
  const place = (menu: HTMLElement): void => {
    const { width, height } = menu.getBoundingClientRect();
    menu.style.left = `${Math.max(8, Math.min(x, window.innerWidth - width - 8))}px`;
    menu.style.top = `${Math.max(8, Math.min(y, window.innerHeight - height - 8))}px`;
  };
  const walk = (event: KeyboardEvent): void => {
    event.stopPropagation();
    if (event.key === "Escape" || event.key === "Tab") {
      event.preventDefault();
      close();
      return;
    }
    const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
    if (step === 0) return;
    event.preventDefault();
    const items = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
    const now = items.findIndex((item) => item === document.activeElement);
    items[(now + step + items.length) % items.length]?.focus();
  };
</script>

<svelte:window onpointerdown={(event) => {
  if (event.target instanceof Element && !event.target.closest(".act-menu")) onclose();
}} />

<div
  class="menu act-menu"
  role="menu"
  tabindex="-1"
  aria-label={t("menu.title")}
  onkeydown={walk}
  {@attach placed}
>
  {#if lab.picture?.faults?.lasting.length}
    {#await import("../faults") then { Mending }}
      <Mending picture={lab.picture} {target} ondo={(line) => choose({ act: "heal", doing: { line } })} />
    {/await}
  {/if}
  {#each acts as what (what.act)}
    <button
      role="menuitem"
      data-act={what.act}
      aria-disabled={!("doing" in what)}
      onclick={() => choose(what)}
    >
      <Icon name={ACT_ICONS[what.act]} size={16} />
      <span>
        {t(`act.${what.act}`, endsOf(target, lab.picture ?? undefined))}
        {#if "why" in what}<small>{t(`why.${what.why}`)}</small>{/if}
      </span>
    </button>
  {/each}
</div>

<style>
  .act-menu {
    position: fixed;
    z-index: 30;
    width: max-content;
    max-width: min(20rem, calc(100vw - 16px));
    max-height: calc(100dvh - 16px);
    overflow: auto;
  }

  .act-menu :global(svg) {
    flex: none;
  }
</style>
