<!-- Two sets that the user tries to pull apart, for any ensemble size and quorum size. Fills its parent. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import ClientPiece from "../pieces/ClientPiece.svelte";
  import ZxidChip from "../pieces/ZxidChip.svelte";
  import { measure, UNMEASURED } from "../../ui/measure";
  import {
    canSeparate,
    MAJORITIES,
    outcomeOf,
    type Protocol,
    resize,
    type Setup,
  } from "./exercise";
  import QuorumFigure from "./QuorumFigure.svelte";
  import Seats from "./Seats.svelte";

  type Props = {
    protocol: Protocol;
    /** The number of servers at the start. */
    servers: number;
    /** True if changes are not animated. */
    calm: boolean;
  };
  let { protocol, servers, calm }: Props = $props();

  const id = $props.id();
  const majorityOf = (total: number): number => MAJORITIES.get(total) ?? total;

  let room = $state.raw(UNMEASURED);
  let setup = $state.raw<Setup>(
    untrack(() => ({ total: servers, size: majorityOf(servers), starts: [0, 0] })),
  );
  /** The setup for which the user has claimed that the sets cannot be separated. */
  let claimed = $state.raw<Setup | null>(null);

  const { total, size } = $derived(setup);
  const required = $derived(majorityOf(total));
  const isUnsafe = $derived(canSeparate(setup));
  const { figure, descriptions, verdict, isLost } = $derived(outcomeOf(setup, protocol));
  const numbers = $derived({ total, size, required, smaller: required - 1 });
  const reply = $derived(
    claimed === setup ? t(isUnsafe ? "quorum.try.possible" : "quorum.try.right", numbers) : null,
  );

  function move(band: number, start: number): void {
    const [first, second] = setup.starts;
    if (setup.starts[band] === start) return;
    setup = { ...setup, starts: band === 0 ? [start, second] : [first, start] };
  }
</script>

<div class="exercise safe-center">
  <div class="picture">
    <div class="client">
      {#if protocol === "zab"}<ClientPiece name="C1" scale={0.85} />{/if}
      <p class={["told", { lost: isLost }]}>
        {#if protocol === "zab"}
          {t("quorum.try.told")}
          <ZxidChip zxid={{ epoch: 1, counter: 5 }} />
          {#if isLost}<b>{t("quorum.try.lost")}</b>{/if}
        {:else}
          {t("quorum.try.chosen")}
          {#if isLost}<b>{t("quorum.try.alsoChosen")}</b>{/if}
        {/if}
      </p>
    </div>
    <div class="room" {@attach measure((measured) => (room = measured))}>
      {#if room.width > 0}<QuorumFigure {figure} {room} {descriptions} {calm} onmove={move} />{/if}
    </div>
    <div class="sum"><Seats {figure} /></div>
  </div>
  <p class="outcome" role="status">{reply ?? verdict}</p>
  <div class="controls">
    <div class="choice">
      <b id="{id}-total">{t(`quorum.try.${protocol}.total`)}</b>
      <div class="segment" role="group" aria-labelledby="{id}-total">
        {#each MAJORITIES as [count, smallest] (count)}
          <button
            type="button"
            aria-pressed={count === total}
            onclick={() => (setup = resize(setup, count, smallest))}
          >
            {count}
          </button>
        {/each}
      </div>
      <small>
        {t(isUnsafe ? "quorum.try.unsafe" : "quorum.try.tolerates", { count: total - size })}
      </small>
    </div>
    <div class="choice sizes">
      <b id="{id}-size">{t("quorum.try.size")}</b>
      <div class="segment" role="group" aria-labelledby="{id}-size" aria-describedby="{id}-rule">
        {#each { length: total }, index (index)}
          <button
            type="button"
            class={{ rule: index + 1 === required }}
            aria-pressed={index + 1 === size}
            onclick={() => (setup = resize(setup, total, index + 1))}
          >
            {index + 1}
          </button>
        {/each}
      </div>
      <small id="{id}-rule" class={{ hypothetical: size !== required }}>
        {t(`quorum.try.${size === required ? "majority" : "hypothetical"}`, numbers)}
      </small>
    </div>
    <button
      type="button"
      class="button large"
      aria-disabled={isLost}
      style:visibility={isLost ? "hidden" : undefined}
      onclick={() => (claimed = isLost ? null : setup)}
    >
      {t("quorum.try.impossible", numbers)}
    </button>
  </div>
</div>

<style>
  .exercise {
    display: flex;
    flex-direction: column;
    height: 100%;
    overflow: hidden auto;
    container-type: inline-size;
  }

  .picture {
    display: grid;
    flex: 0 1 25rem;
    grid-template: "client sum" auto "room room" minmax(0, 1fr) / auto minmax(0, 1fr);
    min-height: 15.5rem;
    padding-top: 0.375rem;
  }

  .client {
    grid-area: client;
    padding-left: 0.625rem;
  }

  .sum {
    grid-area: sum;
    place-self: center end;
    padding: 0 0.625rem 0.25rem 0.25rem;
  }

  .client,
  .told {
    display: flex;
    align-items: center;
    gap: 0.4em;
  }

  .told {
    padding: 0.3em 0.8em;
    border: 0.125rem solid var(--m-client);
    border-radius: 1.25rem;
    background: var(--surface);
    font-size: clamp(0.75rem, 2cqi, 1rem);
    font-weight: 700;
    white-space: nowrap;
  }

  .lost {
    border-color: var(--danger);
    background: var(--danger-bg);
  }

  .lost b,
  .hypothetical {
    color: var(--danger);
  }

  .room {
    display: flex;
    grid-area: room;
    align-items: center;
    min-width: 0;
  }

  .outcome {
    display: grid;
    flex: 0 1 3.5rem;
    align-content: center;
    min-height: 2.25rem;
    padding: 0.375rem 0.75rem 0;
    font-size: clamp(0.875rem, 1.7cqi, 1.1875rem);
    font-weight: 600;
    line-height: 1.25;
    text-align: center;
    text-wrap: balance;
  }

  .controls {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: start;
    justify-content: center;
    gap: 0.25rem 2rem;
    padding: 0 0.5rem 0.375rem;
  }

  .choice {
    display: grid;
    grid-template-columns: auto auto;
    align-items: center;
    justify-content: start;
    gap: 0.125rem 0.625rem;
  }

  /* The row has room for the most buttons, so that no control moves. */
  .sizes {
    width: 24.5rem;
  }

  .segment {
    justify-self: start;
  }

  .segment button {
    width: 2.75rem;
    min-height: 2.375rem;
    padding: 0;
    font-size: var(--t-16);
  }

  .rule {
    text-decoration: underline 0.125rem;
    text-underline-offset: 0.25rem;
  }

  small {
    grid-column: 2;
    color: var(--muted);
    font-size: var(--t-13);
    font-weight: 600;
    white-space: nowrap;
  }

  @container (width >= 64rem) {
    .picture {
      grid-template: "client room sum" minmax(0, 1fr);
      grid-template-columns: minmax(13.5rem, 1fr) minmax(0, 56rem) minmax(13.5rem, 1fr);
      min-height: 13rem;
    }

    .client {
      flex-direction: column;
      justify-content: center;
    }

    .sum {
      place-self: center;
      width: min-content;
    }
  }

  @container (width < 40rem) {
    .client > :global(svg) {
      display: none;
    }

    .choice {
      grid-template-columns: auto 1fr;
      width: 100%;
      gap: 0 0.5rem;
      font-size: var(--t-13);
    }

    .segment {
      grid-area: 2 / 1 / 3 / 3;
      justify-self: stretch;
      padding: 0;
    }

    .segment button {
      width: auto;
      min-height: 2.75rem;
    }

    small {
      justify-self: end;
    }
  }
</style>
