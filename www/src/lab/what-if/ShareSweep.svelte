<!-- Shares a sweep of the lab's run: as a link, an embed, a picture, a table, or an item of a lecture. -->
<script lang="ts">
  import { type ComponentProps, onMount } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { addToPlaylistAddress } from "../../engine/model/storage/share-link-query";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { saveCsv } from "../../ui/csv-encoding";
  import Dialog from "../../ui/Dialog.svelte";
  import { download } from "../../ui/download";
  import Icon from "../../ui/Icon.svelte";
  import LinkField from "../../ui/LinkField.svelte";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import { embedCode, isHosted, linkTo } from "../../ui/share-link-and-embed-code";
  import { sweepImage, sweepTable } from "./export-sweep";
  import type SweepFigure from "./SweepFigure.svelte";
  import { type ExactTopic, withSweep } from "./sweep-query";

  type Props = ComponentProps<typeof SweepFigure> & {
    lab: LabWith<"queries">;
    topic: ExactTopic;
    onclose: () => void;
  };
  let { lab, sweep, scene, mode, hidden, topic, onclose }: Props = $props();

  /** Leaves room for the track under the picture. */
  const EMBED_HEIGHT_PX = 600;

  let run = $state("");

  const title = $derived(t("whatIf.title"));
  const address = $derived(run && withSweep(run, topic));
  const link = $derived(address && linkTo(address));
  const embed = $derived(
    link && embedCode(link, title, currentLanguage(), "servers", EMBED_HEIGHT_PX),
  );

  onMount(async () => {
    run = (await lab.queries.exportAs("zlab"))?.text ?? "";
  });

  async function savePicture(): Promise<void> {
    download("sweep.png", await sweepImage({ lab, sweep, scene, mode, hidden }));
  }

  function saveTable(): void {
    if (sweep.result) saveCsv("sweep.csv", sweepTable(scene, sweep.result));
  }
</script>

{#snippet save(label: string, onclick: () => unknown)}
  <button class="button" disabled={!sweep.result || sweep.status === "running"} {onclick}>
    <Icon name="download" size={16} />{label}
  </button>
{/snippet}

<Dialog title={t("header.share")} {onclose}>
  <div class="grid-column">
    <SaveAsHtml hash={address || null} {title} kind="run" primary={!isHosted()} />
    <p class="muted">{t(isHosted() ? "share.html.about" : "share.local")}</p>
    <LinkField label={t("share.link")} value={link} action={t("share.copyLink")} primary />
    <LinkField label={t("share.embed")} value={embed} action={t("share.copyEmbed")} />
    <div class="flex-row">
      {@render save(t("share.png"), savePicture)}
      {@render save(t("share.csv"), saveTable)}
    </div>
    {#if run}
      <p>
        <a href={withSweep(addToPlaylistAddress(run, title), topic)}>{t("share.toPlaylist")}</a>
      </p>
    {/if}
  </div>
</Dialog>

<style>
  div {
    gap: 0.625rem;
  }

  p {
    font-size: var(--t-13);
  }
</style>
