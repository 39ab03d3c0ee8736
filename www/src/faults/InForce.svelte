<!-- How much the ensemble bears, who is away, and the faults that last, each with what ends it. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { called, serverHost } from "../model/hosts";
  import type { Picture } from "../model/picture";
  import Icon from "../shell/Icon.svelte";
  import { mending, shownOf, wordsOf } from "./lasting";
  import { OFFERS } from "./offers";

  let { picture, ondo }: { picture: Picture; ondo: (line: string) => void } = $props();
</script>

{#if picture.faults}
  {@const { voters, away, tolerated, quorum, trouble } = picture.faults}
  <div class="force">
    <p>
      {t("force.bears", { voters: voters.length, count: tolerated })}
      {#if away.length > 0}
        <b>{t(quorum ? "force.away" : "force.lost", { away: away.map((sid) => called(serverHost(sid), picture.servers)) })}</b>
      {/if}
      {#if trouble}{t("force.trouble")}{/if}
    </p>
    {#each shownOf(picture.faults) as one, index (index)}
      <p class="lasting">
        <Icon name={OFFERS[one.act].icon} size={16} />
        <span id="lasting-{index}">{wordsOf(one, picture)}</span>
        <button class="button" data-mend={one.act} aria-describedby="lasting-{index}" onclick={() => ondo(mending(one, picture))}>
          {t(one.act === "Double" ? "act.healAll" : "force.mend")}
        </button>
      </p>
    {/each}
  </div>
{/if}

<style>
  .force {
    display: grid;
    gap: 8px;
    margin-bottom: 16px;
    padding: 10px 14px;
    border-radius: var(--r-m);
    background: var(--raised);
    font-size: var(--t-14);
  }

  .lasting {
    display: grid;
    grid-template-columns: auto 1fr auto;
    align-items: center;
    gap: 8px;
  }
</style>
