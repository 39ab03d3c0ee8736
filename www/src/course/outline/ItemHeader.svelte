<!-- The header of a drill or challenge: its place in the course, its lesson or route, and Next. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import SiteHeader from "../../ui/SiteHeader.svelte";
  import { viewport } from "../../ui/breakpoints.svelte";
  import NextLinks from "./NextLinks.svelte";
  import { describe, ITEMS } from "./course-order";
  import { routeLink } from "./short-routes";

  type Props = { settings: Settings; id: string; address: string; children?: Snippet };
  let { settings, id, address, children: buttons }: Props = $props();

  const item = $derived(ITEMS.find((one) => one.id === id));
  const kind = $derived(item?.kind === "drill" ? "drill" : "challenge");
  const route = $derived(routeLink(id));
</script>

<SiteHeader {settings} page="map" place={{ kind: kind === "drill" ? "problem" : kind, address }}>
  <!-- A drill has a heading of its own. -->
  <svelte:element this={kind === "drill" ? "p" : "h1"} class="page-title">
    {#if item && !viewport.phone}<span>{t(`chapter.${item.chapter.name}`)}</span>{/if}
    {item?.kind === "drill" ? describe(item).title : t("kind.challenge")}
  </svelte:element>
  {#snippet tools()}
    <a class="button quiet" href={route?.href ?? `#/lesson/${item?.lessons[0]}`}>
      <Icon name="book" size={16} />
      <span class={{ "visually-hidden": viewport.phone }}>
        {route?.label ?? t("lesson.related")}
      </span>
    </a>
    {#if !viewport.phone}
      {@render buttons?.()}
      <NextLinks {id} skips class="quiet" />
    {/if}
  {/snippet}
</SiteHeader>
