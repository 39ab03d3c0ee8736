<!-- A button with a dialog that shares a playlist: as a file and, on a hosted copy, as a link. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import CopyField from "../../ui/CopyField.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import { download, fileName } from "../../ui/download";
  import Icon from "../../ui/Icon.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import { linkTo, publicLink, SAFE_LINK_LENGTH } from "../../ui/share-link-and-embed-code";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import { withAssigned } from "./assigned";
  import { rememberAssigned } from "./drafts";
  import { playlistTitle } from "./items";
  import { continuationOf, lastSent, rememberSent } from "./last-sent";
  import LookupNotice from "./LookupNotice.svelte";
  import { addressOf, type Playlist, type Use } from "./playlist-format";
  import { asVersionOf } from "./versions";
  import WithholdField from "./WithholdField.svelte";

  type Props = {
    playlist: Playlist;
    use: Use;
    primary?: boolean;
    label?: string;
    /** For an assignment that is not in the editor, which has this option itself. */
    offersWithholding?: boolean;
    scenarios?: readonly Article[];
    /** Called when a version has been saved, or its link copied. */
    onshared?: (version: Playlist) => void;
  };
  let {
    playlist,
    use,
    primary = false,
    label,
    offersWithholding = false,
    scenarios = [],
    onshared,
  }: Props = $props();

  /** The version in the dialog. Another tab may change the draft meanwhile. */
  let shared = $state.raw<Playlist | null>(null);
  /** The version that students had been sent when the dialog opened. */
  let sent = $state.raw<Playlist>();
  /** Outlives the dialog, so that opening it again gives the same assignment and results key. */
  let options: Partial<Playlist> = {};

  /** The teacher's copy of an assignment has the format of a lecture. */
  const name = $derived(use === "lecture" && playlist.use === "assignment" ? "teacher" : use);
  const isEmpty = $derived(
    playlist.items.length === 0 && (use === "assignment" || !playlist.homework?.items.length),
  );

  function open(): void {
    sent = use === "assignment" ? lastSent(playlist) : undefined;
    const continues = offersWithholding && playlist.withheld === undefined && sent?.withheld;
    show(continues ? { withheld: continues } : options);
  }

  function show(changes: Partial<Playlist>): void {
    options = changes;
    let version = asVersionOf(playlist, { ...playlist, ...changes, use });
    if (sent && continuationOf(version, sent) === "same" && version.title === sent.title)
      version = { ...version, edited: sent.edited };
    if (use === "assignment") rememberAssigned(version);
    shared = use === "assignment" ? version : withAssigned(version);
  }

  function onsent(version: Playlist): void {
    if (use === "assignment") rememberSent(version);
    onshared?.(version);
  }

  function saveText(version: Playlist): void {
    const hash = addressOf(version);
    const text = `${playlistTitle(version)}\n${publicLink(hash) ?? hash}\n`;
    download(fileName(version.title, `${name}.txt`), text, "text/plain");
    onsent(version);
  }
</script>

<button class={["button", { primary }]} disabled={isEmpty} onclick={open}>
  <Icon name={use === "assignment" ? "write" : "download"} size={16} />
  {label ?? t(`playlist.share.${name}`)}
</button>

{#if shared}
  {const version = $derived(shared)}
  {const hash = $derived(addressOf(version))}
  {const link = $derived(publicLink(hash))}
  {const prefersLink = $derived(link !== null && link.length <= SAFE_LINK_LENGTH)}
  <Dialog title={t(`playlist.share.${name}`)} onclose={() => (shared = null)}>
    <div class="playlist-stack">
      {#if use === "assignment"}
        <LazyComponent
          load={() => import("./AssignmentSummary.svelte")}
          playlist={version}
          {scenarios}
        />
      {/if}
      {#if sent}
        {const continuation = $derived(continuationOf(version, sent))}
        <p class={{ "text-danger": continuation === "otherKey" }} role="status">
          <b>{t(`playlist.again.${continuation}`)}</b>
        </p>
      {:else}
        <p>{t(`playlist.share.${name}.about`)}</p>
      {/if}
      {#if offersWithholding}<WithholdField playlist={version} onchange={show} />{/if}
      {#if link !== null}
        <CopyField
          label={t(`playlist.link.${name}`)}
          value={link}
          action={t("share.copyLink")}
          primary={prefersLink}
          oncopy={() => onsent(version)}
        />
        {#if !prefersLink}<p class="text-danger">{t("share.long")}</p>{/if}
      {/if}
      <SaveAsHtml
        {hash}
        title={version.title}
        kind={name}
        forStudents={use === "assignment"}
        primary={!prefersLink}
        onsaved={() => onsent(version)}
      />
      <p class="muted">{link === null ? t("share.local") : ""} {t("share.html.about")}</p>
      {#if use === "assignment"}<LookupNotice playlist={version} />{/if}
      <div class="playlist-row">
        {#if use === "assignment"}
          <a class="button" href={linkTo(hash)} target="_blank" rel="noopener">
            {t("playlist.preview")}
          </a>
          <a class="button" href="#/learn/mark">{t("mark.title")}</a>
        {/if}
        <button class="button" onclick={() => saveText(version)}>{t("share.text")}</button>
      </div>
    </div>
  </Dialog>
{/if}
