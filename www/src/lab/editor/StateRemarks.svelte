<!-- The rules of the protocol that the initial state breaks, and the limits of its logs. -->
<script lang="ts">
  import type { IssueCode } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import type { Draft } from "./draft.svelte";
  import { fixLabel, issueText } from "./error-messages";
  import { markUnseen } from "./unseen";

  let { draft }: { draft: Draft } = $props();

  const withCode = (...codes: IssueCode[]) =>
    draft.scenario?.diagnostics.filter(({ issue }) => codes.includes(issue.code)) ?? [];
</script>

{#each withCode("rule") as { issue }, index (index)}
  <p class="remark" {@attach markUnseen}><b>{t("setup.impossible")}</b> {issueText(issue)}</p>
{/each}
{#each withCode("logs-outdated", "logs-shortened") as { issue, line, fix }, index (index)}
  <p class="remark">
    {issueText(issue)}
    {#if fix}<button class="button" onclick={() => draft.fix(line)}>{fixLabel(fix)}</button>{/if}
  </p>
{/each}

<style>
  .remark {
    padding: 0.5rem 0.75rem;
    border-radius: var(--r-m);
    background: var(--danger-bg);
  }
</style>
