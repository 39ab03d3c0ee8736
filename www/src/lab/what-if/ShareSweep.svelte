<!-- Shares a sweep of the lab's run: as a link, an embed, or an item of a lecture. -->
<script lang="ts">
  import { onMount } from "svelte";

  import type { LabWith } from "../../engine/model/api";
  import { addToPlaylistAddress } from "../../engine/model/storage/share-link-query";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import LinkField from "../../ui/LinkField.svelte";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import { embedCode, isHosted, linkTo } from "../../ui/share-link-and-embed-code";
  import { type ExactTopic, withSweep } from "./sweep-query";

  type Props = { lab: LabWith<"queries">; topic: ExactTopic; onclose: () => void };
  let { lab, topic, onclose }: Props = $props();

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
</script>

<Dialog title={t("header.share")} {onclose}>
  <div class="grid-column">
    <SaveAsHtml hash={address || null} {title} kind="run" primary={!isHosted()} />
    <p class="muted">{t(isHosted() ? "share.html.about" : "share.local")}</p>
    <LinkField label={t("share.link")} value={link} action={t("share.copyLink")} primary />
    <LinkField label={t("share.embed")} value={embed} action={t("share.copyEmbed")} />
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
