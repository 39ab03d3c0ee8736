<!-- The link between two hosts, or all blocked links if `link` is null. -->
<script lang="ts">
  import type { Host, LinkDirection } from "../../../engine/types";
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { hostName, serverHost } from "../../../engine/model/hosts";
  import { formatDuration } from "../names";
  import Section from "../Section.svelte";
  import Heading from "./Heading.svelte";

  let { lab, link }: { lab: LabView; link: { a: Host; b: Host } | null } = $props();

  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const cuts = $derived(lab.picture?.cuts ?? []);
  const faults = $derived(lab.picture?.faults);
  const senders = $derived([...new Set(cuts.map(({ from }) => from))].sort());

  const nameOf = (host: Host): string => hostName(host, { servers, clients });

  function conditionOf({ from, to }: LinkDirection): string {
    const blocked = cuts.some((cut) => cut.from === from && cut.to === to);
    const effects = (faults?.lasting ?? []).flatMap(({ act, host, to: receiver, value }) => {
      if (host !== from || receiver !== to) return [];
      if (act !== "Delay" && act !== "Jitter" && act !== "PacketLoss" && act !== "DuplicateAll")
        return [];
      return t(`inspector.link.${act}`, { time: formatDuration(value), percent: value });
    });
    return [t(blocked ? "inspector.link.blocked" : "inspector.link.open"), ...effects].join(" · ");
  }
</script>

{#if link}
  {const { a, b } = $derived(link)}
  <Heading title={t("inspector.link.title", { a: nameOf(a), b: nameOf(b) })} />
  <dl class="inspector-pairs">
    {#each
      [
        { from: a, to: b },
        { from: b, to: a },
      ] as direction, index (index)
    }
      <dt>{nameOf(direction.from)} → {nameOf(direction.to)}</dt>
      <dd>{conditionOf(direction)}</dd>
    {/each}
  </dl>
{:else}
  <Heading
    title={t("inspector.partition.title")}
    facts={[
      cuts.length === 0
        ? t("inspector.partition.none")
        : faults?.quorum !== undefined &&
          t(faults.quorum ? "inspector.partition.quorum" : "inspector.partition.noQuorum"),
    ]}
  />
  {#if cuts.length > 0}
    <Section id="partition.links" title={t("inspector.partition.links")}>
      <dl class="inspector-pairs">
        {#each senders as sender (sender)}
          <dt>{t("inspector.partition.from", { host: nameOf(sender) })}</dt>
          <dd>
            {cuts
              .filter(({ from }) => from === sender)
              .map(({ to }) => nameOf(to))
              .join(", ")}
          </dd>
        {/each}
      </dl>
      {#if faults?.away?.length}
        <p>
          {t("inspector.partition.unavailable", {
            names: faults.away.map((sid) => nameOf(serverHost(sid))),
          })}
        </p>
      {/if}
    </Section>
  {/if}
{/if}
<p class="inspector-note">{t("inspector.link.hint")}</p>
