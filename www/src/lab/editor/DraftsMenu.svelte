<!-- Lists the drafts that this browser has stored. -->
<script lang="ts">
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import { DRAFTS_MAX, recentDrafts, type SavedDraft } from "./saved-drafts";

  let { onselect }: { onselect: (draft: SavedDraft) => void } = $props();

  const LABEL_MAX = 40;

  let open = $state(false);

  /** Without a title, the last line tells drafts apart best. */
  function labelOf({ script, title }: SavedDraft): string {
    const label = title || (script.trimEnd().split("\n").at(-1) ?? "");
    return label.length > LABEL_MAX ? `${label.slice(0, LABEL_MAX)}…` : label;
  }

  function entries(): MenuEntry[] {
    const drafts = recentDrafts().map((draft) => ({
      label: labelOf(draft) || t("editor.script"),
      hint: new Date(draft.savedAt).toLocaleString(currentLanguage()),
      onselect: () => onselect(draft),
    }));
    const heading = t(drafts.length > 0 ? "drafts.about" : "drafts.none", { count: DRAFTS_MAX });
    return [{ heading }, ...drafts];
  }
</script>

<Menu label={t("drafts.menu")} align="end" items={open ? entries() : []} bind:open>
  {#snippet trigger()}{t("drafts.menu")}<Icon name="down" size={14} />{/snippet}
</Menu>
