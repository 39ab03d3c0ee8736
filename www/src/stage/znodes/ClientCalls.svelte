<!-- One card per client, with its latest calls, their results and its watch notifications. -->
<script lang="ts">
  import { MediaQuery } from "svelte/reactivity";

  import type { CallFrame, ClientFrame, Host } from "../../engine/types";
  import { formatSeconds } from "../../i18n/format";
  import type { LabView } from "../../engine/model/api";
  import { t } from "../../i18n/t.svelte";
  import { DIMMED, isOutside } from "../dimming";
  import { clientLook } from "../pieces/client";
  import ClientPiece from "../pieces/ClientPiece.svelte";
  import { isAbsence } from "../ensemble/client-figure";
  import Icon from "../../ui/Icon.svelte";
  import { announceCalls } from "./calls-on-screen";
  import { activityOf, versionReadBy } from "./client-activity";
  import { clientName, clientState } from "./labels";
  import { withoutOwnerIds } from "./paths-and-search";
  import type { Marks } from "./scene";

  type Props = Omit<Marks, "paths"> & {
    lab: LabView;
    /** The clients to show. By default, all. */
    hosts?: readonly Host[];
    /** Fits the cards into the parent's height. Each card scrolls, and starts at its newest entry. */
    dense?: boolean;
    /** Adds each client's session timeout. */
    timeouts?: boolean;
    /** Adds the version that each `getData` returned. */
    versions?: boolean;
  };
  let {
    lab,
    hosts,
    dense = false,
    labels,
    focus,
    timeouts = false,
    versions = false,
  }: Props = $props();

  const ENTRIES_MAX = 3;

  const isLowPhone = new MediaQuery("(width < 45em) and (height < 48em)");
  /** On a low phone, the cards share the picture's height with the view above them. */
  const sharesHeight = $derived(!dense && isLowPhone.current);
  const isDense = $derived(dense || sharesHeight);

  const clients = $derived(
    lab.stepPicture?.clients.filter(({ host }) => hosts?.includes(host) ?? true) ?? [],
  );

  const running = $derived(lab.stepPicture?.running);

  const shownHosts = $derived(clients.map(({ host }) => host));
  const isOtherHost = $derived(isOutside(new Set(focus), shownHosts));

  $effect(() => announceCalls(() => shownHosts));

  const requestText = ({ request, op, path }: CallFrame): string =>
    withoutOwnerIds(request ?? `${op} ${path ?? ""}`);

  function versionRead({ host }: ClientFrame, call: CallFrame): number | undefined {
    const record = lab.recording?.record;
    return record && versionReadBy(record, host, call, lab.position);
  }
</script>

<ul
  class={[
    "clients",
    {
      dense: isDense,
      sharing: sharesHeight,
      crowded: dense && clients.length > 2,
      few: clients.length <= 2 && !isDense,
    },
  ]}
  style:--cards={clients.length}
  aria-label={t("data.calls")}
>
  {#each clients as client (client.host)}
    {const entries = $derived(activityOf(client).slice(-ENTRIES_MAX))}
    {const label = $derived(labels?.get(client.host))}
    {const state = $derived(clientState(client, running?.get(client.host)))}
    <li
      class={["card boxed", { focus: focus?.has(client.host) }]}
      style:opacity={isOtherHost(client.host) ? DIMMED.host : undefined}
    >
      <div class="pawn" role="img" aria-label={clientName(client)}>
        <ClientPiece
          name={clientName(client)}
          {...clientLook(client, running?.get(client.host))}
          expired={client.expired_unaware}
          scale={0.8}
        />
        {#if isDense}<b class="name">{clientName(client)}</b>{/if}
      </div>
      <!-- The keyboard needs the focus to scroll. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div
        class="history"
        role="group"
        aria-label={clientName(client)}
        tabindex={isDense ? 0 : undefined}
      >
        <div class="lines">
          {#if label || state}
            <p class="flags">
              {#if label}<b class="label">{label}</b>{/if}
              {#if state}<b class="state">{state}</b>{/if}
            </p>
          {/if}
          {#each entries as entry, index (index)}
            {#if "notification" in entry}
              <p class="entry notification">
                <Icon name="bell" size={14} />
                <b>{entry.notification.event}</b>
                <bdi>{withoutOwnerIds(entry.notification.path)}</bdi>
              </p>
            {:else}
              {const { result, reply } = $derived(entry.call)}
              <p class="entry">
                <bdi class="request">{requestText(entry.call)}</bdi>
                {#if result === null}
                  <span class="pending muted">{t("stage.call.pending")}</span>
                {:else if isAbsence(entry.call)}
                  <b>→ {t("stage.read.absent")}</b>
                {:else}
                  {const version = $derived(versions ? versionRead(client, entry.call) : undefined)}
                  <b class={["reply", result === "OK" ? "text-ok" : "text-danger"]}>
                    → <bdi>{withoutOwnerIds(reply ?? result)}</bdi>
                  </b>
                  {#if version !== undefined}<b>{t("data.call.version", { version })}</b>{/if}
                {/if}
              </p>
            {/if}
          {/each}
          {#if timeouts && client.timeout_ms !== undefined}
            <p>
              {t("data.client.timeout", { time: formatSeconds(client.timeout_ms * 1000, 0) })}
            </p>
          {/if}
        </div>
      </div>
    </li>
  {/each}
</ul>

<style>
  .clients {
    display: flex;
    flex: none;
    justify-content: center;
    gap: 0.75rem;
    padding: 0 0.875rem 0.625rem;
    list-style: none;
  }

  .card {
    display: flex;
    flex: 0 1 30rem;
    gap: 0.625rem;
    min-width: 0;
    min-height: 5.75rem;
    padding: 0.625rem 0.75rem;
    border-radius: 0.875rem;
    font-size: 0.875rem;
  }

  .history {
    display: flex;
    flex: 1;
    /* A reversed column stays scrolled to its bottom. */
    flex-direction: column-reverse;
    min-width: 0;
  }

  .name {
    display: none;
  }

  .dense {
    flex: 0 1 auto;
    min-height: 0;
    margin-block: auto;
    padding: 0.3125rem;
  }

  .dense .card {
    min-height: 0;
    padding: 0.25rem 0.5rem;
  }

  .dense .history {
    overflow-y: auto;
    scrollbar-width: thin;
  }

  /* A long list of children must not push its own request out of view. */
  .dense .reply {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }

  .crowded .card {
    gap: 0.25rem;
    font-size: 0.75rem;
  }

  .crowded .lines {
    gap: 0.125rem;
  }

  .few .card {
    flex-basis: 34rem;
  }

  .focus {
    border-color: var(--text);
    box-shadow: inset 0.3125rem 0 var(--text);
  }

  .lines {
    display: grid;
    flex: 1 0 auto;
    align-content: start;
    gap: 0.25rem;
    min-width: 0;
  }

  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 0.375rem;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }

  .entry {
    align-items: last baseline;
    font-family: var(--mono);
    font-variant-ligatures: none;
  }

  .request {
    white-space: pre-wrap;
  }

  .pending {
    font-family: var(--font);
  }

  .notification {
    align-items: center;
    justify-self: start;
    padding: 0 0.375rem;
    border-radius: 0.375rem;
    background: var(--sel);
  }

  .label,
  .state {
    padding: 0 0.5rem;
    border-radius: 0.625rem;
    background: var(--ink-btn);
    color: var(--ink-btn-text);
  }

  .state {
    background: var(--groove);
    color: var(--text);
  }

  @media (width >= 70em) and (height >= 48em) {
    .few .card {
      font-size: 1rem;
    }

    .few .label {
      font-size: 1.125rem;
    }
  }

  @media (width < 45em) {
    .clients {
      flex-direction: column;
      gap: 0.375rem;
      padding: 0 0.5rem 0.375rem;
    }

    .clients .card {
      flex: none;
      gap: 0.625rem;
      min-height: 0;
      padding: 0.25rem 0.5rem;
      font-size: 0.75rem;
    }

    .clients .lines {
      align-content: center;
      gap: 0;
    }

    .dense {
      display: grid;
      grid-auto-rows: minmax(0, auto);
      grid-template-columns: minmax(0, 1fr);
      gap: 0.125rem;
      padding: 0;
    }

    .sharing {
      flex: 1 1 0px;
      min-height: calc(var(--cards) * 1.25rem);
      max-height: max-content;
      margin: 0 0.5rem;
    }

    /* The label stays in view, as the newest entry does. */
    .sharing .flags {
      order: 1;
    }

    .dense .card {
      padding-block: 0;
      border-radius: var(--r-s);
    }

    /* A pawn is taller than a card's share of the height. */
    .dense .pawn > :global(svg) {
      display: none;
    }

    .name {
      display: block;
      line-height: 1.35;
    }
  }
</style>
