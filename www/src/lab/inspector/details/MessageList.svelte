<!-- The messages in flight as a listbox. It keeps the focus itself, because its options come and go. -->
<script lang="ts">
  import { tick } from "svelte";

  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import type { FlightNow } from "../../../engine/model/picture/picture";
  import { familyInk } from "../../../stage/pieces/message-token";
  import { familyOf } from "../../../stage/pieces/paxos-messages";
  import { messageRoute, messageTitle } from "../names";
  import { hasModifier } from "../navigation";
  import { statusOf } from "./message-status";

  let { lab, messages }: { lab: LabWith<"select">; messages: readonly FlightNow[] } = $props();

  /** Only the page that contains the selected message is rendered. */
  const PAGE_SIZE = 30;

  const uid = $props.id();
  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const selectedId = $derived(lab.selection?.kind === "flight" ? lab.selection.id : null);
  const selected = $derived(messages.findIndex(({ flight }) => flight.id === selectedId));
  const first = $derived(Math.max(0, selected - (selected % PAGE_SIZE)));

  let list: HTMLElement;
  /** The keys continue from this index after the selected message has gone. */
  let lastIndex = 0;

  function select(index: number): void {
    lastIndex = Math.max(0, Math.min(index, messages.length - 1));
    const id = messages[lastIndex]?.flight.id;
    if (id !== undefined) lab.select({ kind: "flight", id });
  }

  async function onkeydown(event: KeyboardEvent): Promise<void> {
    const by = (step: number): number => (selected === -1 ? lastIndex : selected + step);
    const index = {
      ArrowDown: by(1),
      ArrowUp: by(-1),
      PageDown: by(PAGE_SIZE),
      PageUp: by(-PAGE_SIZE),
      Home: 0,
      End: Infinity,
    }[event.key];
    if (index === undefined || hasModifier(event)) return;
    event.preventDefault();
    event.stopPropagation();
    select(index);
    await tick();
    list.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
  }
</script>

<ul
  role="listbox"
  tabindex={messages.length > 0 ? 0 : -1}
  aria-label={t("inspector.messages")}
  aria-describedby="{uid}-hint"
  aria-activedescendant={selected === -1 ? undefined : `${uid}-${selectedId}`}
  {onkeydown}
  bind:this={list}
>
  {#each messages.slice(first, first + PAGE_SIZE) as message, index (message.flight.id)}
    {const { flight } = $derived(message)}
    {const status = $derived(statusOf(message))}
    <!-- svelte-ignore a11y_click_events_have_key_events (the listbox handles the keys) -->
    <li
      id="{uid}-{flight.id}"
      role="option"
      aria-selected={flight.id === selectedId}
      aria-posinset={first + index + 1}
      aria-setsize={messages.length}
      style:--color="var(--m-{familyInk(familyOf(flight))})"
      onclick={() => select(first + index)}
    >
      <b>{messageTitle(flight)}</b>
      <span class="muted">
        {messageRoute({ servers, clients }, flight)}
        {#if status !== "inFlight"}
          <em class="text-alert">
            {t(`inspector.message.${status}`)}
          </em>
        {/if}
      </span>
    </li>
  {/each}
</ul>
{#if messages.length > PAGE_SIZE}
  <div class="inspector-line">
    <button type="button" class="inspector-link" onclick={() => select(first - PAGE_SIZE)}>
      {t("inspector.messages.previous")}
    </button>
    {first + 1}–{Math.min(first + PAGE_SIZE, messages.length)}
    <button type="button" class="inspector-link" onclick={() => select(first + PAGE_SIZE)}>
      {t("inspector.messages.next")}
    </button>
  </div>
{/if}
<p id="{uid}-hint" class={messages.length > 0 ? "inspector-note keys" : "muted"}>
  {t(messages.length > 0 ? "inspector.messages.keys" : "inspector.messages.none")}
</p>

<style>
  ul {
    padding: 0;
    border-radius: 0.375rem;
    list-style: none;
  }

  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.5rem;
    min-height: var(--control);
    padding: 0.125rem 0.375rem;
    border-top: 1px solid var(--hair);
    cursor: pointer;
  }

  li::before {
    content: "";
    width: 0.625rem;
    height: 0.625rem;
    border-radius: 50%;
    background: var(--color);
  }

  li:hover {
    background: var(--raised);
  }

  li[aria-selected="true"] {
    border-color: transparent;
    border-radius: 0.375rem;
    background: var(--sel);
    outline: 0.125rem solid var(--ring);
    outline-offset: -0.125rem;
  }

  span {
    text-align: end;
  }

  em {
    font-style: normal;
  }

  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
</style>
