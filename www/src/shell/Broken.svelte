<!-- The promise that this run broke last, with its witnesses. All others are in the tab of the checks. -->
<script lang="ts">
  import { tick } from "svelte";

  import type { ViolationFrame } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import CopyBreak from "../panes/CopyBreak.svelte";
  import { sentence } from "../panes/invariants";
  import { breaksOf } from "../panes/witnesses";
  import Witnesses from "../panes/Witnesses.svelte";
  import type { Show } from "./tabs";

  let { broken, lab, onshow }: { broken: readonly ViolationFrame[]; lab: LabApi; onshow: Show } = $props();
  const breaks = $derived(breaksOf(lab).slice(0, broken.length));
  /** Of several in one step the first: the others follow from it. */
  const last = $derived(breaks.find(({ position }) => position === breaks.at(-1)?.position));
  const id = $derived((last?.violation ?? broken.at(-1))?.invariant ?? "");

  /** A witness may lie before the break, where this banner is not: the tab keeps them in sight, and takes the focus. */
  function ongo(): void {
    onshow("checks");
    onshow("diagram");
    void import("./Inspector.svelte").then(tick).then(() => document.getElementById("tab-checks")?.focus());
  }
</script>

<div class="broken">
  <p role="alert"><b>{t("checks.is", { id })}</b> {sentence(id)}</p>
  {#if last}
    {#key last}
      <Witnesses {lab} of={last} brief {ongo} />
      <div class="acts">
        <CopyBreak {lab} position={last.position} />
        <button type="button" class="button" onclick={() => onshow("checks")}>{t("checks.open", { count: broken.length })}</button>
      </div>
    {/key}
  {/if}
</div>

<style>
  .broken {
    display: flex; flex-wrap: wrap; align-items: center; gap: 6px 12px; max-height: 10rem; padding: 6px 14px 10px;
    border-top: 2px solid var(--danger); background: var(--surface); font-size: var(--t-14); overflow-y: auto;
  }
  p { flex: 1 0 100%; line-height: 1.4; }
  b { margin-inline-end: 4px; color: var(--danger); }
  .acts { display: flex; flex-wrap: wrap; gap: 6px; margin-inline-start: auto; }
  @media (pointer: fine) { .acts :global(.button) { min-height: 28px; } }

  /* Beside a drawer that says the same there is no room for both. */
  :global(.app:has(.drawer .break)) .broken { display: none; }

  /* The stage needs the place: one witness, and the rest is in the sheet. */
  @media (width < 45em) {
    .broken :global(li + li), .acts { display: none; }
  }
</style>
