<!-- The groups of docs/README.md, followed by the course's reference pages. -->
<script lang="ts">
  import { CONTENTS } from "manual:index";

  import { currentLanguage, t } from "../../i18n/t.svelte";
  import { pagesOf } from "../../ui/navigation";
  import { type Entry, HOME, MANUAL_ROUTE, routeOfPage } from "./page";
  import SideNav from "./SideNav.svelte";

  let { id }: { id: string } = $props();

  const REFERENCE = pagesOf("manual").filter(([name]) => name !== "manual" && name !== "search");

  /** A directory's entry also stands for its files. */
  const isCurrent = (entry: Entry): boolean => `${id}/`.startsWith(`${entry.id}/`);
</script>

<SideNav name="contents" label={t("manual.contents")}>
  <a href={MANUAL_ROUTE} aria-current={id === HOME ? "page" : undefined}>{t("manual.home")}</a>
  {#each CONTENTS[currentLanguage()] as { part, title, pages }, index (index)}
    {#if part}<p>{part}</p>{/if}
    <details open={pages.some(isCurrent) || (id === HOME && index === 0)}>
      <summary>{title}</summary>
      {#each pages as entry (entry.id)}
        <a href={routeOfPage(entry.id)} aria-current={isCurrent(entry) ? "page" : undefined}>
          {entry.title}
        </a>
      {/each}
    </details>
  {/each}
  <details>
    <summary>{t("manual.reference")}</summary>
    {#each REFERENCE as [name, href] (name)}<a {href}>{t(`nav.${name}`)}</a>{/each}
  </details>
</SideNav>
