<!-- The controls beside the caption, which need no selection. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Icon from "../ui/Icon.svelte";
  import ActiveFaults from "./ActiveFaults.svelte";
  import type { ActionController } from "./controller.svelte";
  import { isPaxos } from "./queries";
  import Undo from "./Undo.svelte";

  let { lab, actions }: { lab: LabApi; actions: ActionController } = $props();

  const request = $derived(
    t(lab.picture && isPaxos(lab.picture) ? "action.propose" : "action.request"),
  );
</script>

<div class="controls">
  <Undo {lab} />
  <button class="button quiet" aria-label={request} onclick={() => actions.openRequest()}>
    <Icon name="write" size={16} /><span>{request}</span>
  </button>
  <ActiveFaults {lab} {actions} />
</div>

<style>
  .controls {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: end;
  }

  /* Two rows leave the caption its width. */
  @media (width < 45em) {
    .controls {
      flex-wrap: wrap;
      max-width: 6.5rem;
    }

    span {
      display: none;
    }
  }
</style>
