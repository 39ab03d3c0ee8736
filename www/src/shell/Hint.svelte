<!-- What a tool in hand, or time, waits for, under what is told. It takes its line from there: nothing moves when one takes a tool. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import { called, serverHost } from "../model/hosts";
  import { quietAhead } from "./held";
  import { hasKeys } from "./keyboard.svelte";
  import type { Palette } from "./palette.svelte";

  let { lab, palette }: { lab: LabApi; palette: Palette } = $props();

  const takesMessage = $derived(palette.tool !== null && !["crash", "start", "cut", "wall", "connect"].includes(palette.tool));
  /** Nothing runs away from who is choosing. */
  const chooses = $derived(takesMessage && lab.picture?.flights.some(({ lost }) => !lost) === true);
  $effect(() => {
    const on = chooses;
    untrack(() => lab.wait("message", on));
  });

  // While something is held and nothing else happens, time stands still once, before the connection breaks.
  const position = $derived(lab.cursor.position);
  /** Where something is held: whatever comes behind it is held, too. */
  const held = $derived([...new Set((lab.picture?.flights ?? []).flatMap((now) => (now.held ? [now.flight.lane] : [])))].sort().join(" "));
  const quiet = $derived(held !== "" && lab.playing ? quietAhead(position, (at) => lab.frameAt(at)) : null);
  let stood = $state.raw<{ held: string; seconds: number } | null>(null);
  $effect(() => {
    if (quiet === null || held === stood?.held) return;
    stood = { held, seconds: quiet };
    untrack(() => lab.wait("held", true));
  });
  // Whoever has released it wants to see what comes of it.
  $effect(() => {
    if (!stood || held === stood.held) return;
    stood = null;
    untrack(() => lab.wait("held", false));
  });

  const hint = $derived.by(() => {
    if (palette.useless !== null) return t(palette.useless);
    if (palette.tool === null) {
      if (lab.waitsFor("held")) return t("stage.waits.held", { count: stood?.seconds ?? 0 });
      return lab.waitsFor("message") ? t("stage.waits.chosen") : "";
    }
    if (palette.tool === "connect") {
      const client = lab.picture?.clients.find(({ host }) => host === palette.client)?.name ?? "";
      return t(hasKeys() ? "aim.connect.keys" : "aim.connect", { client: client.toUpperCase() });
    }
    const first = palette.marked.map((sid) => called(serverHost(sid), lab.picture?.servers ?? []));
    if (palette.tool === "cut" || palette.tool === "wall") return t(first.length > 0 ? `aim.${palette.tool}.second` : `aim.${palette.tool}`, { first });
    if (!takesMessage) return t(hasKeys() ? "aim.server.keys" : "aim.server");
    const aim = t(hasKeys() ? "aim.message.keys" : "aim.message");
    return lab.waitsFor("message") ? t("stage.waits", { aim }) : aim;
  });

  // The first side of a cut or a wall is marked on the stage until that is made.
  $effect(() => {
    const pieces = palette.marked.map((sid) => document.querySelector(`[data-host="${serverHost(sid)}"]`));
    for (const piece of pieces) piece?.setAttribute("data-first", "");
    return () => { for (const piece of pieces) piece?.removeAttribute("data-first"); };
  });
</script>

<div class="hint">
  <span role="status">{hint}</span>
  {#if palette.tool === "wall" && palette.marked.length > 0}
    <button data-build onclick={() => palette.build()}>{t("aim.wall.build")}{#if hasKeys()}<kbd>Enter</kbd>{/if}</button>
  {/if}
  {#if palette.tool !== null}
    <button onclick={() => palette.leave()}>{t("aim.leave")}{#if hasKeys()}<kbd>Esc</kbd>{/if}</button>
  {:else if hint && (lab.waitsFor("held") || lab.waitsFor("message"))}
    <button onclick={() => lab.play()}>{t("time.play")}</button>
  {/if}
</div>

<style>
  .hint {
    display: flex;
    flex: none;
    align-items: end;
    gap: 10px;
    padding: 0 6px;
    font-size: var(--t-14);
    font-weight: 600;
    line-height: 1.3;
  }

  .hint > * {
    margin-bottom: 2px;
  }

  /* Around the ring of the focus, which it may have, too. */
  :global(.stage [data-first]::before) {
    content: "";
    position: absolute;
    inset: -10px;
    border: 3px dashed var(--danger);
    border-radius: inherit;
  }

  button {
    position: relative;
    display: inline-flex;
    flex: none;
    gap: 5px;
    align-items: end;
    min-height: 24px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--link);
    line-height: inherit;
    text-decoration: underline;
    cursor: pointer;
  }

  kbd {
    min-width: 0;
    padding: 0 4px;
    line-height: 1.3;
  }

  @media (pointer: coarse) {
    button::after {
      content: "";
      position: absolute;
      inset: -20px -14px 0;
    }
  }

  @media (width < 45em) {
    .hint {
      padding-inline: 14px;
    }
  }
</style>
