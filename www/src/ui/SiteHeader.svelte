<!-- The header of every page: the sections, the search and the language. A second row holds the
     page's own controls, or else the section's pages. In a small window, the sections become a menu. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { MediaQuery } from "svelte/reactivity";

  import { currentLanguage, setLanguage, t } from "../i18n/t.svelte";
  import { viewport } from "./breakpoints.svelte";
  import Header from "./Header.svelte";
  import HeaderSearch from "./HeaderSearch.svelte";
  import Icon from "./Icon.svelte";
  import LoadError from "./LoadError.svelte";
  import Menu from "./Menu.svelte";
  import type { MenuEntry } from "./menu";
  import {
    type Page,
    pagesOf,
    type Section,
    SECTION_NAMES,
    sectionOf,
    SECTIONS,
  } from "./navigation";
  import type { Settings } from "./settings.svelte";
  import SettingsMenu from "./SettingsMenu.svelte";
  import { isStudentCopy } from "./single-file";
  import { forgetWayBack, type Place, returnToManual, wayBackFrom } from "./way-back";

  type Props = {
    settings: Settings;
    page?: Page;
    /** The lesson or exercise that is open. Other pages then offer the way back to it. */
    place?: Place | undefined;
    /** The page's title and its controls. */
    children?: Snippet | undefined;
    tools?: Snippet | undefined;
    /** Further buttons in the settings menu. The argument closes it. */
    settingsActions?: Snippet<[() => void]>;
  };
  let {
    settings,
    page,
    place,

    children,
    tools: pageTools,
    settingsActions,
  }: Props = $props();

  /** Teach is reached from the course map and the manual. */
  const PLACES = SECTION_NAMES.filter((name) => name !== "teach");
  const roomy = new MediaQuery("(min-width: 50em) and (min-height: 36em)");

  const section = $derived(SECTION_NAMES.find(isCurrentSection));
  const links = $derived(
    PLACES.map((name) => ({
      name,
      label: t(`header.${name}`),
      href: pagesOf(name)[0]?.[1] ?? "",
    })),
  );
  /** The course map has its own links, and a detour ends there. */
  const isMap = $derived(page === "map" && !children);
  /** In a small window, a lesson or exercise cannot spare a second row. */
  const isTight = $derived(!roomy.current && place !== undefined);
  const listsPages = $derived(
    !children && section !== "lab" && section !== "scenarios" && !isMap && !isTight,
  );
  /** The search has its own place in the header. */
  const pages = $derived(
    section && listsPages ? pagesOf(section).filter(([name]) => name !== "search") : [],
  );

  /** A students' copy has no pages for teachers. */
  function isCurrentSection(name: Section): boolean {
    return name === sectionOf(page) && !(name === "teach" && isStudentCopy());
  }

  let back = $state.raw<Place>();
  $effect.pre(() => {
    if (isMap) forgetWayBack();
    if (page === "manual" || page === "testing") returnToManual();
    // A lesson that is still loading has no place yet.
    back = page === "map" && !isMap && !place ? undefined : wayBackFrom(place);
  });

  const [otherLanguage, otherName] = $derived(
    currentLanguage() === "en" ? (["zh-CN", "中文"] as const) : (["en", "English"] as const),
  );
  let hasLanguageFailed = $state(false);

  async function switchLanguage(): Promise<void> {
    await setLanguage(otherLanguage);
    hasLanguageFailed = false;
  }

  /** The page stays as it is, with its run. */
  function onlanguage(event?: Event): void {
    event?.preventDefault();
    switchLanguage().catch(() => (hasLanguageFailed = true));
  }

  const items: MenuEntry[] = $derived([
    ...links,
    "separator",
    { label: t("nav.search"), icon: "search", href: SECTIONS.manual.search },
    { label: otherName, onselect: onlanguage },
  ]);

  /** The lab stays mounted while the user is in a lesson. */
  function onhashchange(): void {
    if (section === "scenarios" || section === "lab" || section === "real")
      back = wayBackFrom(undefined);
  }
</script>

<svelte:window {onhashchange} />

{#snippet backLink()}
  {#if back}
    {const label = $derived(t(`header.back.${back.kind}`))}
    <a class="button quiet back" href={back.address} aria-label={label}>
      <Icon name="back" size={16} />{#if roomy.current}{label}{/if}
    </a>
  {/if}
{/snippet}

<!-- Beside a title on a phone, the way back takes the place of the logo. -->
<Header home="#/start" slim={roomy.current} hasLogo={!viewport.phone || !back || !children}>
  {#if roomy.current}
    <nav aria-label={t("header.menu")}>
      {#each links as { name, label, href } (name)}
        <a {href} aria-current={name === section || undefined}>{label}</a>
      {/each}
    </nav>
  {:else}
    {const name = $derived(section && !children ? t(`header.${section}`) : "")}
    <Menu label={`${t("header.menu")} ${name}`.trim()} class="button quiet strong" {items}>
      {#snippet trigger()}<Icon name="menu" />{name}{/snippet}
    </Menu>
    {@render backLink()}
    {@render children?.()}
  {/if}
  {#snippet tools()}
    {#if !roomy.current}
      {@render pageTools?.()}
    {:else if page !== "search"}
      <!-- In the lab, the slash key searches the run. -->
      <HeaderSearch hasShortcut={settings.letters && !settingsActions} />
    {/if}
    {#if roomy.current || !pageTools}
      <a
        class="button quiet"
        href="?lang={otherLanguage}"
        lang={otherLanguage}
        onclick={onlanguage}
      >
        {otherName}
      </a>
    {/if}
    <SettingsMenu {settings} actions={settingsActions} />
  {/snippet}
  {#snippet below()}
    {#if pages.length > 0 || (roomy.current && (back || children))}
      <div class={["bar", { wraps: pages.length > 0 }]}>
        {#if roomy.current}{@render backLink()}{/if}
        {#each pages as [name, href] (name)}
          <a class="button quiet" {href} aria-current={name === page ? "page" : undefined}>
            {t(`nav.${name}`)}
          </a>
        {/each}
        {#if section === "manual" && pages.length > 0 && !isStudentCopy()}
          <a class="button quiet" href={SECTIONS.teach.teach}>{t("header.teach")}</a>
        {/if}
        {#if roomy.current}
          {@render children?.()}
          <div class="tools">{@render pageTools?.()}</div>
        {/if}
      </div>
    {/if}
    {#if hasLanguageFailed}<LoadError retry={switchLanguage} />{/if}
  {/snippet}
</Header>

<style>
  nav {
    display: flex;
    align-self: stretch;
  }

  nav a {
    display: flex;
    align-items: center;
    padding: 3px clamp(0.5rem, 1vw, 0.875rem) 0;
    border-bottom: 3px solid transparent;
    color: var(--muted);
    font-size: var(--t-14);
    font-weight: 600;
    line-height: 1.1;
    text-align: center;
    text-decoration: none;
    outline-offset: -0.1875rem;
  }

  nav a:is(:hover, [aria-current]) {
    color: var(--text);
  }

  nav [aria-current] {
    border-color: currentcolor;
  }

  .bar,
  .tools {
    display: flex;
    align-items: center;
    gap: 0 0.25rem;
  }

  .bar {
    min-height: calc(var(--control) + 0.25rem + 1px);
    padding-inline: 0.5rem 0.875rem;
    border-top: 1px solid var(--hair);
  }

  .wraps {
    flex-wrap: wrap;
  }

  @media (width < 30em) {
    .wraps {
      gap: 0;
      padding-inline: 0.375rem;
    }

    .wraps > .button {
      padding-inline: 0.375rem;
    }
  }

  .button.quiet.back {
    gap: 0.125rem;
    flex: none;
    color: var(--link);
  }

  .bar > .button[aria-current] {
    background: var(--groove);
    color: var(--text);
  }

  .tools {
    flex: none;
    margin-inline-start: auto;
  }
</style>
