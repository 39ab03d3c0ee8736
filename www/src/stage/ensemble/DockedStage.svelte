<!-- Gives the dock its place: beside a wide stage, and otherwise below it. It fills its parent. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from "svelte";

  import Dock from "./dock/Dock.svelte";

  type Shown = ComponentProps<typeof Dock>;
  type Props = Shown & {
    /** False if the dock is elsewhere, or would give away an answer. */
    docked: boolean;
    /** The stage, which shows the same as the dock. */
    children: Snippet<[Shown]>;
  };
  let { picture, selection, hidden, viewpoint, docked, children }: Props = $props();

  // Getters, so that a new picture does not invalidate the other props.
  const shown: Shown = {
    get picture() {
      return picture;
    },
    get selection() {
      return selection;
    },
    get hidden() {
      return hidden;
    },
    get viewpoint() {
      return viewpoint;
    },
  };
</script>

<div class="container">
  <div class="frame">
    <div class="main">{@render children(shown)}</div>
    {#if docked}
      <div class="side">
        <Dock {...shown} />
      </div>
    {/if}
  </div>
</div>

<style>
  .container {
    width: 100%;
    height: 100%;
    container-type: size;
  }

  .frame {
    display: flex;
    flex-direction: column;
    height: 100%;
  }

  .main {
    position: relative;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }

  .side {
    position: relative;
    flex: none;
    height: 4.625rem;
    padding: 0.3125rem 0.625rem 0.25rem;
    border-top: 1px solid var(--hair);
    background: var(--surface);
  }

  @container (width >= 50rem) and (height >= 18rem) {
    .frame {
      flex-direction: row;
    }

    .side {
      width: 19rem;
      height: auto;
      padding: 1rem;
      border-top: 0;
      border-left: 1px solid var(--hair);
    }
  }

  /* A very low stage needs all of its height. */
  @container (height < 15rem) {
    .side {
      display: none;
    }
  }
</style>
