<!-- Exchanges the kind of the fault, and its server. -->
<script lang="ts">
  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import type { SweepResult } from "../../engine/types";
  import type { Scene } from "../../i18n/caption";
  import { t } from "../../i18n/t.svelte";
  import { serverName } from "./wording";

  type Props = { sweep: Sweep; scene: Scene; switches: NonNullable<SweepResult["switches"]> };
  let { sweep, scene, switches }: Props = $props();

  const chosen = $derived(sweep.request?.replace ?? switches);
</script>

<div class="segment" role="group" aria-label={t("whatIf.kind")}>
  {#each switches.kinds as kind (kind)}
    <button
      aria-pressed={kind === chosen.kind}
      onclick={() => sweep.adjust({ replace: { kind, server: chosen.server } })}
    >
      {t(`whatIf.kind.${kind}`)}
    </button>
  {/each}
</div>
<div class="segment" role="group" aria-label={t("whatIf.server")}>
  {#each switches.servers as server (server)}
    <button
      aria-pressed={server === chosen.server}
      onclick={() => sweep.adjust({ replace: { kind: chosen.kind, server } })}
    >
      {serverName(scene, server)}
    </button>
  {/each}
</div>

<style>
  .segment {
    flex-wrap: wrap;
  }

  @media (width < 45em) {
    .segment {
      flex: 1 1 auto;
    }

    .segment button {
      padding-inline: 0.25rem;
    }
  }
</style>
