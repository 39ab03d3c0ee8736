<!-- Labels an injected bug as a reported ZooKeeper bug or as a rule that was changed on purpose.
     Its tooltip has the code by which a script names the bug. -->
<script lang="ts">
  import { bugOrigin } from "../../i18n/bugs";
  import { originOf } from "../../engine/model/setups/bugs";
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";

  /** Without `bug`, it labels a changed rule. With `linked`, a reported bug links to its issue. */
  let { bug, linked = false }: { bug?: string; linked?: boolean } = $props();

  const origin = $derived(bug ? originOf(bug) : ({ kind: "changed" } as const));
  const name = $derived(bug ? bugOrigin(bug) : t("bugs.origin.changed"));
</script>

<span
  class={["label", { reported: origin.kind === "reported" }]}
  data-origin={origin.kind}
  title={bug}
>
  <Icon name={origin.kind === "reported" ? "bug" : "warning"} size={14} />
  {#if linked && origin.kind === "reported"}
    <a
      href="https://issues.apache.org/jira/browse/ZOOKEEPER-{origin.issue}"
      target="_blank"
      rel="noreferrer"
    >
      {name}
    </a>
  {:else}
    {name}
  {/if}
</span>

<style>
  .label {
    display: inline-flex;
    align-items: center;
    gap: 0.3125rem;
    width: fit-content;
    padding: 0.125rem 0.625rem 0.125rem 0.5rem;
    border: 1px solid var(--edge);
    border-radius: 0.75rem;
    background: var(--groove);
    color: var(--text);
    font-size: var(--t-12);
    font-weight: 700;
    line-height: 1.5;
    vertical-align: middle;
  }

  .reported {
    border-color: var(--danger);
    background: var(--danger-bg);
    color: var(--danger);
  }

  a {
    color: inherit;
  }
</style>
