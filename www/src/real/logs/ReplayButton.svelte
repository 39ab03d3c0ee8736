<!-- Opens an election in the lab, after checking that the simulation ends as the log does. -->
<script lang="ts">
  import { onDestroy } from "svelte";

  import { spareCore } from "../../engine/model/reruns/spare-simulator";
  import { t } from "../../i18n/t.svelte";
  import type { Replay } from "./types";

  let { replay, isPrimary = false }: { replay: Replay; isPrimary?: boolean } = $props();

  const { script, winner, ids, unknown } = $derived(replay);
  const pairs = $derived(
    ids.flatMap((id, index) => (id === index + 1 ? [] : `S${id} → S${index + 1}`)),
  );

  let status = $state<"idle" | "running" | "differs" | "failed">("idle");
  let link = $state("");
  let isShown = true;
  onDestroy(() => (isShown = false));

  async function open(): Promise<void> {
    if (status === "running") return;
    status = "running";
    const [core, start, predicate] = [spareCore(), script, `leads(${winner})`];
    const play = async (played: string): Promise<void> => {
      const { view } = await core.ask({ do: "open", played });
      await core.ask({ do: "seek", branch: view.branch, position: view.length });
    };
    try {
      await play(start);
      link = (await core.ask({ do: "export", as: "zlab" })).data ?? "";
      await play(`${start}run for 5s\n`);
      const { value } = await core.ask({ do: "check", predicate });
      status = value ? "idle" : "differs";
      if (value && isShown) window.location.hash = link;
    } catch {
      status = "failed";
    } finally {
      core.close();
    }
  }
</script>

<button
  class={["button", { primary: isPrimary }]}
  aria-disabled={status === "running"}
  onclick={open}
>
  {t(isPrimary ? "reader.replay.short" : "reader.replay")}
</button>
{#if status === "differs"}
  <p role="alert">
    {t("reader.replay.differs", { server: `S${ids[winner - 1] ?? winner}` })}
    <a href={link}>{t("reader.replay.open")}</a>
  </p>
{:else if status === "failed"}
  <p class="text-danger" role="alert">{t("reader.replay.failed")}</p>
{/if}
<p class="muted">
  {t("reader.replay.about")}
  {#if unknown.length > 0}
    {t("reader.replay.unknown", {
      servers: unknown.map((id) => `S${id}`),
    })}
  {/if}
  {#if pairs.length > 0}{t("reader.replay.renumbered", { pairs })}{/if}
  {#if !replay.has_quorum}{t("reader.replay.noQuorum")}{/if}
</p>
