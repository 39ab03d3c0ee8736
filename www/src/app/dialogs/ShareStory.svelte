<!-- Shares a story with its texts: as a file, a link or an embed. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import LinkField from "../../ui/LinkField.svelte";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import {
    embedCode,
    isHosted,
    linkTo,
    STORY_EMBED_HEIGHT_PX,
  } from "../../ui/share-link-and-embed-code";

  let { address, title }: { address: string; title: string } = $props();

  const link = $derived(linkTo(address));
  const embed = $derived(
    embedCode(link, title, currentLanguage(), "servers", STORY_EMBED_HEIGHT_PX),
  );
</script>

<p>{t("story.share.about")}</p>
<SaveAsHtml hash={address} {title} kind="run" primary={!isHosted()} />
<p class="muted">{t(isHosted() ? "share.html.about" : "share.local")}</p>
<LinkField label={t("share.link")} value={link} action={t("share.copyLink")} primary />
<LinkField label={t("share.embed")} value={embed} action={t("share.copyEmbed")} />
