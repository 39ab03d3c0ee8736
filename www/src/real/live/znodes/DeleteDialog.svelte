<!-- Asks before deleting a real znode, and says how many descendants go with it. -->
<script lang="ts">
  import { onMount } from "svelte";

  import { parentOf } from "../../../stage/znodes/paths-and-search";
  import { t } from "../../../i18n/t.svelte";
  import type { Outcome, ZkError } from "../gateway/protocol";
  import type { ZnodeBrowser } from "./znode-browser.svelte";
  import FormDialog from "./FormDialog.svelte";

  type Props = {
    browser: ZnodeBrowser;
    path: string;
    ondelete: (parent: string) => void;
    onclose: () => void;
  };
  let { browser, path, ondelete, onclose }: Props = $props();

  /** Matches any version. It is used if the session may delete the znode but not read it. */
  const ANY_VERSION = -1;

  let counted = $state.raw<Outcome<{ number: number }>>();
  let version = ANY_VERSION;

  const count = $derived(counted?.result?.number ?? 0);

  async function recount(): Promise<void> {
    counted = await browser.session.call("count", { path });
    version = browser.tree.details.stat?.version ?? ANY_VERSION;
  }

  async function remove(): Promise<ZkError | undefined> {
    const parent = parentOf(path);
    const error = await browser.delete(path, version, count);
    if (error) await recount();
    else ondelete(parent);
    return error;
  }

  onMount(recount);
</script>

<FormDialog
  title={t("gateway.delete.title")}
  label={count > 0 ? t("gateway.delete.all", { count: count + 1 }) : t("data.form.delete")}
  ready={counted !== undefined}
  submit={remove}
  {onclose}
>
  <p>
    <code><bdi>{path}</bdi></code>
  </p>
  <p role="status">
    {counted ? t("gateway.delete.text", { count }) : t("gateway.delete.counting")}
  </p>
</FormDialog>
