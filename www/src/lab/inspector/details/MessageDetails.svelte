<!-- A message: its purpose, its fields under ZooKeeper's names, and the quorum that it contributes to. -->
<script lang="ts">
  import type { MessageFrame } from "../../../engine/types";
  import { t, tOptional } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import { isZxid, messageRoute, messageTitle } from "../names";
  import Section from "../Section.svelte";
  import Heading from "./Heading.svelte";
  import { quorumFor, statusOf } from "./message-status";
  import Quorum from "./Quorum.svelte";
  import ZxidValue from "./ZxidValue.svelte";

  let { lab, id }: { lab: LabView; id: string } = $props();

  const servers = $derived(lab.picture?.servers ?? []);
  const clients = $derived(lab.picture?.clients ?? []);
  const current = $derived(lab.picture?.flights.find(({ flight }) => flight.id === id));
  const message = $derived(current?.flight);
  const status = $derived(current && statusOf(current));
  const quorum = $derived(message && quorumFor(message, servers));

  function purposeOf({ kind, family }: MessageFrame): string {
    if (family === "election" && kind === "ACK") return t("inspector.message.voteAck");
    return tOptional(`packet.${kind}`) ?? t("packet.other");
  }
</script>

{#if message && status}
  <Heading
    title={messageTitle(message)}
    facts={[
      messageRoute({ servers, clients }, message),
      t(`inspector.message.${status}`),
      t("inspector.message.bytes", { count: message.bytes }),
    ]}
  />
  <p class="purpose">{purposeOf(message)}</p>
  {#if message.fields.length > 0}
    <Section id="message.fields" title={t("inspector.message.fields")}>
      <dl class="inspector-pairs">
        {#each message.fields as { name, value }, index (index)}
          <dt class="inspector-code">{name}</dt>
          {#if name === "zxid" && isZxid(message.zxid)}
            <dd><ZxidValue zxid={message.zxid} /></dd>
          {:else}
            <dd class="inspector-code">{value}</dd>
          {/if}
        {/each}
      </dl>
    </Section>
  {/if}
  {#if quorum}<Quorum progress={quorum} />{/if}
{:else}
  <Heading title={t("inspector.message.title")} facts={[t("inspector.message.gone")]} />
{/if}

<style>
  .purpose::first-letter {
    text-transform: uppercase;
  }
</style>
