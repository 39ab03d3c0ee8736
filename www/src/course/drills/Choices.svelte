<!-- The answers to choose from. Once one is chosen, they show which was correct. -->
<script lang="ts">
  import { isKey, t } from "../../i18n/t.svelte";
  import CodeText from "../../ui/CodeText.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { IconName } from "../../ui/icons";
  import { CHOICES, type Decision, EPOCH_CHOICES } from "./decisions";
  import { choiceName } from "./wording";

  type Props = {
    decision: Decision;
    choice: string | undefined;
    /** Shows only which one was chosen, and allows another choice. */
    withholds?: boolean;
    onchoose: (choice: string) => void;
  };
  let { decision, choice, withholds = false, onchoose }: Props = $props();

  const ICONS: Record<string, IconName> = {
    adopt: "download",
    keep: "lock",
    join: "up",
    ignore: "minus",
    diff: "plus",
    trunc: "cut",
    snap: "copy",
    wait: "clock",
    commit: "flag",
    late: "minus",
  };

  const { kind, answer } = $derived(decision);
  const isOver = $derived(choice !== undefined);
</script>

<div class="drill-choices" role="group" aria-label={t("drill.choices")} data-kind={kind}>
  {#each kind === "epoch" ? EPOCH_CHOICES : Object.keys(CHOICES[kind]) as one (one)}
    {const about = $derived(`drill.choice.${one}.about` as const)}
    <button
      class="button large"
      data-choice={one}
      aria-pressed={isOver ? one === choice : undefined}
      disabled={isOver && !withholds}
      onclick={() => onchoose(one)}
    >
      <b class="drill-row">
        {#if isOver && !withholds && (one === answer || one === choice)}
          <Icon name={one === answer ? "check" : "close"} />
        {:else if ICONS[one]}
          <Icon name={ICONS[one]} />
        {/if}
        {choiceName(one)}
      </b>
      {#if isKey(about)}
        <span class="muted"><CodeText text={t(about)} /></span>
      {/if}
    </button>
  {/each}
</div>
