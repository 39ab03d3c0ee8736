<!-- Explains the part of the stage that is hovered, focused or long-pressed. -->
<script lang="ts">
  import { onDestroy } from "svelte";
  import { on } from "svelte/events";

  import type { Host } from "../../engine/types";
  import Tooltip from "../tooltips/Tooltip.svelte";
  import { explain, explainHost, type Explanation } from "../tooltips/texts";
  import { t } from "../../i18n/t.svelte";
  import type { Picture, Selection } from "../../engine/model/picture/picture";
  import type { Box } from "../pieces/marks";
  import { distance } from "./geometry";
  import { type Hit, isSame } from "./hit-test";
  import type { Scene } from "./scene-items";

  type Props = {
    root: HTMLElement;
    scene: Scene;
    picture: Picture;
    path: string | null;
    selection: Selection;
    selectedBox: Box | null;
    toViewport: (box: Box) => Box;
    hitAt: (event: MouseEvent) => Hit | null;
  };
  let { root, scene, picture, path, selection, selectedBox, toViewport, hitAt }: Props = $props();

  const HOVER_MS = 450;
  const SWITCH_MS = 120;
  const FOCUS_MS = 600;
  /** A finger that moves further than this is scrolling. */
  const SCROLL_PX = 10;

  type Source = "pointer" | "keyboard" | "touch";
  type Shown = { topic: string; host: Host | null; target: Box; source: Source };

  let shown = $state.raw<Shown | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let touchStart: PointerEvent | null = null;
  /** A long press that shows a tooltip must not also select or open a menu. */
  let swallowClick = false;
  /** The selection's actions may appear under a resting pointer, which then leaves the stage. */
  let isKeyboardInUse = false;

  const explanations = $derived.by((): Explanation[] => {
    if (!shown) return [];
    const { topic, host, source } = shown;
    const context = { picture, path };
    if (source === "keyboard" && host) return explainHost(host, context);
    const explanation = explain(topic, host, context);
    return explanation ? [explanation] : [];
  });
  const announcement = $derived(
    shown?.source === "keyboard"
      ? explanations.map(({ name, text }) => t("explain.name", { name }) + text).join(" ")
      : "",
  );

  function after(ms: number, action: () => void): void {
    clearTimeout(timer);
    timer = setTimeout(action, ms);
  }

  function hide(): void {
    clearTimeout(timer);
    shown = null;
  }

  function show(hit: Pick<Hit, "topic" | "host" | "box"> | null, source: Source): void {
    if (hit?.topic === shown?.topic && hit?.host === shown?.host) return;
    shown = hit && { topic: hit.topic, host: hit.host, target: toViewport(hit.box), source };
  }

  function onpointermove(event: PointerEvent): void {
    const { target } = event;
    isKeyboardInUse = false;
    if (event.pointerType === "touch") {
      if (touchStart && distance(event, touchStart) > SCROLL_PX) endTouch();
    } else if (event.buttons !== 0) hide();
    else if (target instanceof Element && target.closest("[role=tooltip]")) clearTimeout(timer);
    else after(shown ? SWITCH_MS : HOVER_MS, () => show(hovered(event), "pointer"));
  }

  /** The tooltip of the selected piece would cover its actions. */
  function hovered(event: PointerEvent): Hit | null {
    const hit = hitAt(event);
    return hit?.topic === "host" && isSame(hit.selects, selection) ? null : hit;
  }

  function onpointerdown(event: PointerEvent): void {
    hide();
    swallowClick = false;
    if (event.pointerType !== "touch" || !root.contains(event.target as Node)) return;
    touchStart = event;
    after(HOVER_MS, () => {
      show(hitAt(event), "touch");
      swallowClick = explanations.length > 0;
    });
  }

  function endTouch(): void {
    if (touchStart) clearTimeout(timer);
    touchStart = null;
  }

  function swallow(event: Event): void {
    if (!swallowClick) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.type === "click") swallowClick = false;
  }

  function onfocusin({ target }: FocusEvent): void {
    if (!(target instanceof HTMLElement) || !target.matches(":focus-visible")) return;
    const item = scene.hosts.find(({ host }) => host === target.dataset["host"]);
    if (item)
      after(FOCUS_MS, () => show({ topic: "host", host: item.key, box: item.box }, "keyboard"));
  }

  function onkeydown(event: KeyboardEvent): void {
    if (["Shift", "Control", "Alt", "Meta"].includes(event.key)) return;
    if (explanations.length > 0 && event.key === "Escape") event.preventDefault();
    isKeyboardInUse = true;
    hide();
    if (!/^Arrow(Up|Down)$/.test(event.key) || !root.contains(event.target as Node)) return;
    after(FOCUS_MS, () => {
      if (selection?.kind !== "flight" || !selectedBox) return;
      show({ topic: `message ${selection.id}`, host: null, box: selectedBox }, "keyboard");
    });
  }

  $effect(() => {
    const removers = [
      on(root, "pointermove", onpointermove),
      on(
        root,
        "pointerleave",
        (event) => event.pointerType !== "touch" && !isKeyboardInUse && hide(),
      ),
      on(root, "focusin", onfocusin),
      on(root, "focusout", () => shown?.source !== "touch" && !touchStart && hide()),
      on(root, "click", swallow, { capture: true }),
      on(root, "contextmenu", swallow, { capture: true }),
    ];
    return () => removers.forEach((remove) => remove());
  });
  onDestroy(() => clearTimeout(timer));
</script>

<svelte:window
  {onpointerdown}
  onpointerup={endTouch}
  onpointercancel={endTouch}
  onkeydowncapture={onkeydown}
  onblur={hide}
  onresize={hide}
/>

<p class="visually-hidden" aria-live="polite" data-export="skip">{announcement}</p>
{#if shown && explanations.length > 0}
  <Tooltip
    {explanations}
    target={shown.target}
    obstacles={[...scene.hosts, ...scene.notes].map(({ box }) => toViewport(box))}
    gap={shown.source === "touch" ? 26 : 10}
  />
{/if}
