<!-- The selected znode of the real tree: its value, its Stat and its ACL. -->
<script lang="ts">
  import { ROOT } from "../../../stage/znodes/paths-and-search";
  import type { Stat as StatFields } from "../../../stage/znodes/stat";
  import ZnodeMetadata from "../../../stage/znodes/ZnodeMetadata.svelte";
  import { t } from "../../../i18n/t.svelte";
  import Icon from "../../../ui/Icon.svelte";
  import type { IconName } from "../../../ui/icons";
  import type { Stat, ZkError } from "../gateway/protocol";
  import { parseZxid } from "../status-types";
  import type { ZnodeBrowser } from "./znode-browser.svelte";
  import { explainError } from "./errors";
  import ValueEditor from "./ValueEditor.svelte";
  import ValueField from "./ValueField.svelte";

  type Props = { browser: ZnodeBrowser; path: string; isEditable: boolean; ondelete: () => void };
  let { browser, path, isEditable, ondelete }: Props = $props();

  const { value, acl, stat } = $derived(browser.tree.details);
  const hasDraft = $derived(browser.drafts.has(path));
  const isMissing = $derived(value?.error?.name === "NONODE");
  const entries = $derived(
    isMissing
      ? undefined
      : acl?.result?.acl.map(({ scheme, id, perms }) => ({ id: `${scheme}:${id}`, perms })),
  );

  const statFieldsOf = (stat: Stat): StatFields => ({
    ...stat,
    czxid: parseZxid(stat.czxid),
    mzxid: parseZxid(stat.mzxid),
    pzxid: parseZxid(stat.pzxid),
    ephemeral_owner: stat.ephemeralOwner,
    data_length: stat.dataLength,
    num_children: stat.numChildren,
  });

  function explain(error: ZkError): string {
    if (error.name === "NONODE") return t(hasDraft ? "gateway.edit.deleted" : "gateway.missing");
    return explainError(error);
  }
</script>

{#snippet tool(icon: IconName, label: string, onclick: () => void)}
  <button class="button quiet icon" aria-label={label} title={label} {onclick}>
    <Icon name={icon} size={16} />
  </button>
{/snippet}

<section class="znode-stack" aria-label={t("gateway.selected")}>
  <header>
    <h2 class="mono"><bdi>{path}</bdi></h2>
    {@render tool("restart", t("gateway.reload"), () => browser.tree.refresh(path))}
    {#if isEditable && path !== ROOT && !isMissing}
      {@render tool("wipe", t("gateway.delete.open"), ondelete)}
    {/if}
  </header>
  {#if value?.error}<p class="znode-error" role="status">{explain(value.error)}</p>{/if}
  {#if !isEditable}
    {#if value?.result}<ValueField bytes={value.result.bytes} />{/if}
  {:else if value?.result || hasDraft}
    <ValueEditor {browser} {path} stored={value?.result} />
  {/if}
  <ZnodeMetadata statTitle="Stat" stat={stat && statFieldsOf(stat)} acl={entries} />
</section>

<style>
  section {
    padding-top: 0.375rem;
    border-top: 1px solid var(--hair);
    line-height: 1.4;
  }

  header {
    display: flex;
    align-items: center;
  }

  h2 {
    flex: 1;
    min-width: 0;
    font-size: var(--t-14);
  }

  section > :global(section) {
    margin-top: 0.375rem;
  }
</style>
