<!-- The rule of the step, behind a button. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import Icon from "../../ui/Icon.svelte";
  import Lines from "../rules/Lines.svelte";
  import type { Rule } from "./evidence";

  type Props = { rule: Rule | null; isOpen: boolean; ontoggle: (() => void) | null };
  let { rule, isOpen, ontoggle }: Props = $props();
</script>

{#if ontoggle}
  <button class="plain-button muted" type="button" aria-expanded={isOpen} onclick={ontoggle}>
    <Icon name={isOpen ? "down" : "forward"} size={12} />
    {t(isOpen ? "band.rule.hide" : "band.rule.show")}
  </button>
{/if}
{#if isOpen}
  <div data-pane="rule">
    {#if rule?.is === "listing"}
      <h2>{rule.title} <span class="muted">{rule.note}</span></h2>
      <Lines rows={rule.rows} notes={false} dense />
    {:else if rule}
      <p class="sentence"><CodeText text={rule.text} /></p>
    {:else}
      <p class="muted">{t("band.rule.none")}</p>
    {/if}
  </div>
{/if}

<style>
  button {
    display: flex;
    align-items: center;
    gap: 0.25rem;
    min-height: 1.75rem;
    border-radius: var(--r-s);
    font-size: var(--t-14);
    font-weight: 700;
  }

  button:hover {
    color: var(--text);
  }

  div {
    max-width: 48em;
  }

  h2 {
    margin-bottom: 0.2em;
    font-size: 1em;
    font-weight: 750;
    line-height: 1.4;
  }

  span {
    font-size: max(var(--t-12), 0.92em);
    font-weight: 500;
  }

  .sentence {
    padding: 0.125em 0.5em;
    border-radius: var(--r-s);
    background: var(--spot);
    line-height: 1.35;
  }

  @media (pointer: coarse) {
    button {
      min-height: var(--control);
    }
  }
</style>
