<!-- A site: its servers, its latencies, and whether the ensemble survives its loss. -->
<script lang="ts">
  import type { SiteFrame } from "../../../engine/types";
  import { isolate } from "../../../i18n/format";
  import { t } from "../../../i18n/t.svelte";
  import { called, serverHost } from "../../../engine/model/hosts";
  import type { Picture } from "../../../engine/model/picture/picture";
  import { formatDuration } from "../../../stage/ensemble/flags";
  import Section from "../Section.svelte";
  import Heading from "./Heading.svelte";

  let { site, picture }: { site: SiteFrame; picture: Picture } = $props();

  const servers = $derived(site.servers.map((sid) => called(serverHost(sid), picture.servers)));
</script>

<Heading title={isolate(site.name)} facts={[t("inspector.site.servers", { servers })]} />
<p>{t(site.dispensable ? "inspector.site.dispensable" : "inspector.site.essential")}</p>
<Section id="site.latencies" title={t("inspector.site.latencies")}>
  <dl class="inspector-pairs">
    {#each picture.faults?.sites ?? [] as { name }, index (name)}
      <dt>{name === site.name ? t("inspector.site.inside") : isolate(name)}</dt>
      <dd>{formatDuration(site.latencies_us[index] ?? 0)}</dd>
    {/each}
  </dl>
</Section>
<p class="inspector-note">{t("inspector.site.hint")}</p>
