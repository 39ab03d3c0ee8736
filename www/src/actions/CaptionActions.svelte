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
  <button class="button quiet request" aria-label={request} onclick={() => actions.openRequest()}>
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

  /* The caption needs the width. Clients and servers offer the request form too. */
  @media (width < 45em) {
    .request {
      display: none;
    }
  }

  @media (width < 60em) {
    span {
      display: none;
    }
  }
</style>
