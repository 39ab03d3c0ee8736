<!-- Saves the whole page as one HTML file that opens at a route. -->
<script lang="ts">
  import {
    ROUTE_LENGTH_MAX,
    withoutTeachersPart,
    withRoute,
  } from "../engine/model/storage/saved-page";
  import { t } from "../i18n/t.svelte";
  import { download, fileName } from "./download";
  import { draftCompleted, isDraft } from "./draft";
  import Icon from "./Icon.svelte";
  import { loadSingleFile } from "./single-file";

  type Props = {
    /** Null disables the button. With an empty route, the file opens as zablab.html does. */
    hash: string | null;
    title?: string;
    /** The end of the file's name. */
    kind?: "lecture" | "assignment" | "teacher" | "exercise" | "run" | "zablab";
    /** Leaves out the Teach section, with the ready lectures' notes and model answers. */
    forStudents?: boolean;
    label?: string;
    primary?: boolean;
    onsaved?: () => void;
  };
  let {
    hash,
    title = "",
    kind = "zablab",
    forStudents = false,
    label,
    primary = false,
    onsaved,
  }: Props = $props();

  let busy = $state(false);
  let error = $state<"tooLarge" | "failed" | null>(null);

  async function save(route: string, name: string): Promise<void> {
    error = route.length > ROUTE_LENGTH_MAX ? "tooLarge" : null;
    if (busy || error) return;
    busy = true;
    const file = fileName(name, `${kind}.html`);
    try {
      await draftCompleted();
      const page = withRoute(await loadSingleFile(), route, name);
      download(file, forStudents ? withoutTeachersPart(page) : page, "text/html");
      onsaved?.();
    } catch (cause) {
      console.warn(cause);
      error = "failed";
    } finally {
      busy = false;
    }
  }
</script>

<button
  type="button"
  class={["button", { primary }]}
  disabled={hash === null}
  aria-busy={busy}
  onclick={() => save(hash ?? "", title)}
>
  <Icon name="download" size={16} />{busy ? t("share.html.busy") : (label ?? t("share.html"))}
</button>
{#if busy && isDraft()}<p class="muted" role="status">{t("draft.building")}</p>{/if}
{#if error}<p class="text-danger" role="alert">{t(`share.html.${error}`)}</p>{/if}
