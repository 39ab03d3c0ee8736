<!-- The scrubber of a clip: a slider with one tick for each place at which it can pause. -->
<script lang="ts">
  type Props = {
    /** An action has a square tick. */
    ticks: readonly { isAction?: boolean }[];
    index: number;
    label: string;
    valueText: string | undefined;
    onseek: (index: number) => void;
  };
  let { ticks, index, label, valueText, onseek }: Props = $props();
</script>

<div class="scrubber" style:--ticks={ticks.length}>
  <input
    class="cover"
    type="range"
    min="0"
    max={ticks.length - 1}
    value={index}
    data-scrubber
    aria-label={label}
    aria-valuetext={valueText}
    oninput={({ currentTarget }) => onseek(currentTarget.valueAsNumber)}
  />
  <div class="ticks" aria-hidden="true">
    {#each ticks as { isAction }, at (at)}
      <div class={["tick", { past: at <= index, now: at === index, action: isAction }]}>
        <i></i>
      </div>
    {/each}
  </div>
</div>

<style>
  .scrubber {
    position: relative;
    flex: 1;
    min-width: 0;
    max-width: calc(var(--ticks) * 4.5rem);
    height: 2.75rem;
    margin-inline: auto;
    container-type: inline-size;
  }

  /* The input takes the pointer and the keys. Its thumb is as wide as a tick, so that both line up. */
  input {
    z-index: 1;
    padding: 0;
    border: 0;
    opacity: 0;
    cursor: pointer;
    appearance: none;
    touch-action: pan-y;
  }

  input::-webkit-slider-thumb {
    width: calc(100cqw / var(--ticks));
    height: 2.75rem;
    appearance: none;
  }

  input::-moz-range-thumb {
    width: calc(100cqw / var(--ticks));
  }

  .ticks {
    display: flex;
    height: 100%;
    border-radius: var(--r-s);
    isolation: isolate;
  }

  input:focus-visible + .ticks {
    outline: 0.1875rem solid var(--ring);
  }

  .tick {
    position: relative;
    display: grid;
    flex: 1 1 0;
    grid-template: 2.75rem / minmax(0, 1fr);
    place-items: center;
    align-content: start;
    min-width: 0;
  }

  .tick + .tick::before {
    position: absolute;
    z-index: -1;
    grid-area: 1 / 1 / 2;
    top: calc(50% - 0.125rem);
    right: 50%;
    width: 100%;
    height: 0.25rem;
    background: var(--groove);
    content: "";
  }

  .tick.past::before {
    background: var(--line);
  }

  i {
    width: min(0.75rem, 80%);
    aspect-ratio: 1;
    border: 0.125rem solid var(--line);
    border-radius: 50%;
    background: var(--surface);
  }

  .past i {
    background: var(--line);
  }

  .action i {
    border-radius: 0.125rem;
  }

  .now i {
    width: 0.75rem;
    height: 1.375rem;
    border-color: var(--text);
    border-radius: 0.3125rem;
    background: var(--text);
    aspect-ratio: auto;
  }
</style>
