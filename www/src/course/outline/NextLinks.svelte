<!-- The link to what follows a lesson, drill or challenge. Where the paths part, there is one for each. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { forgetWayBack } from "../../ui/way-back";
  import { PATHS } from "../lesson/course-paths";
  import { describe, ITEMS, itemsAfter, pathOf } from "./course-order";
  import { nextStop } from "./short-routes";

  /** With `skips`, the link leads past the chapter's drills and challenges. */
  type Props = { id: string; skips?: boolean; class?: string };
  let { id, skips = false, class: look = "large primary" }: Props = $props();

  const links = $derived.by(() => {
    const stop = nextStop(id);
    if (stop) return [stop];

    const next = itemsAfter(id).find(({ kind }) => !skips || kind === "lesson");
    if (!next)
      return [{ label: t("next.summary"), address: `#/learn/recap/${pathOf(id)}`, title: null }];
    const isShared = ITEMS.some((item) => item.id === id && item.chapter.path === "both");
    if (!isShared || next.chapter.path === "both")
      return [{ label: t(`next.${next.kind}`), ...describe(next) }];
    return PATHS.map((path) => ({
      label: t(`path.${path}`),
      ...describe(itemsAfter(id, path)[0] ?? next),
    }));
  });
</script>

{#each links as { label, address, title } (address)}
  <a
    class="button {look}"
    data-onward={!skips || undefined}
    href={address}
    {title}
    onclick={forgetWayBack}
  >
    {label}<Icon name="forward" size={16} />
  </a>
{/each}
