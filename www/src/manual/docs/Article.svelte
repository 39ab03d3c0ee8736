<!-- One page of the manual, with its outline and links to its neighbors. -->
<script lang="ts">
  import { CONTENTS } from "manual:index";
  import { mount, onDestroy, type Snippet, unmount } from "svelte";

  import { LANGUAGES } from "../../i18n/language";
  import { currentLanguage, setLanguage, t } from "../../i18n/t.svelte";
  import { wayBackFrom } from "../../ui/way-back";
  import CodeButtons from "./CodeButtons.svelte";
  import { HOME, MANUAL_ROUTE, type Page, routeOfPage, translateAnchor } from "./page";
  import PictureDialog from "./PictureDialog.svelte";
  import { restorePosition, reveal, savePosition, sectionAt } from "./scroll";
  import SideNav from "./SideNav.svelte";

  type Props = { id: string; page: Page; anchor: string; children: Snippet };
  let { id, page, anchor, children }: Props = $props();

  /** Browsers limit how often a history entry may be replaced. */
  const SAVE_DELAY_MS = 300;

  const language = $derived(page[currentLanguage()] ? currentLanguage() : "en");
  const sections = $derived(page[language] ?? page.en);
  const target = $derived(translateAnchor(page, sections, anchor));
  const outline = $derived(sections.filter(({ depth }) => depth === 2 || depth === 3));
  const neighbors = $derived.by(() => {
    const listed = CONTENTS[currentLanguage()].flatMap(({ pages }) => pages);
    const order = [{ id: HOME, title: t("manual.home") }, ...listed];
    const at = order.findIndex((entry) => entry.id === id);
    return at < 0
      ? []
      : ([
          ["prev", order[at - 1]],
          ["next", order[at + 1]],
        ] as const);
  });

  let text: HTMLElement;
  let reading = $state("");
  let enlarged = $state<HTMLImageElement | null>();
  let saveTimer: ReturnType<typeof setTimeout> | undefined;

  $effect(() => {
    document.title = `${sections[0]?.title} · Zablab`;
    const buttons = Array.from(text.querySelectorAll("pre"), (code) => {
      const figure = code.parentElement ?? text;
      return mount(CodeButtons, { target: figure, props: { code, file: figure.dataset["file"] } });
    });
    return () => buttons.forEach((one) => void unmount(one));
  });
  $effect(() => restorePosition(text, target));

  const cancelSave = (): void => clearTimeout(saveTimer);
  onDestroy(cancelSave);

  function onscroll(): void {
    // The last sections may be too short to reach the top.
    const isAtEnd =
      scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    reading = sectionAt(text, isAtEnd ? innerHeight : undefined);
    cancelSave();
    const { hash } = location;
    saveTimer = setTimeout(() => location.hash === hash && savePosition(text), SAVE_DELAY_MS);
  }

  function onclick(event: MouseEvent): void {
    if (!(event.target instanceof Element)) return;
    enlarged ??= event.target.closest("[data-zoom]")?.querySelector("img");
    const link = event.target.closest("a[href^='#/']");
    if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey) return;
    savePosition(text);
    const wanted = LANGUAGES.find((one) => one === link.hreflang);
    if (wanted) setLanguage(wanted).catch(console.warn);
    if (link.hash === location.hash) {
      event.preventDefault();
      reveal(text, target);
    } else if (text.contains(link) && !link.hash.startsWith(MANUAL_ROUTE)) {
      const section = sectionAt(text, link.getBoundingClientRect().top);
      wayBackFrom({ kind: "manual", address: routeOfPage(id, section) });
    }
  }
</script>

<svelte:window {onscroll} {onclick} />

{#if enlarged}<PictureDialog picture={enlarged} onclose={() => (enlarged = null)} />{/if}
{#if outline.length > 1}
  <SideNav name="outline" label={t("manual.outline")}>
    {#each outline as { anchor, depth, title } (anchor)}
      <a
        href={routeOfPage(id, anchor)}
        lang={language}
        data-depth={depth}
        aria-current={anchor === reading ? "location" : undefined}
      >
        {title}
      </a>
    {/each}
  </SideNav>
{/if}
<div class="manual-page">
  {@render children()}
  {#if language !== currentLanguage()}<p class="manual-notice">{t("manual.english")}</p>{/if}
  <article class="manual-text" lang={language} data-page={id} bind:this={text}>
    <!-- eslint-disable-next-line svelte/no-at-html-tags -- built from the repository's own Markdown -->
    {@html sections.map(({ html }) => html).join("")}
  </article>
  <div class="manual-neighbors">
    {#each neighbors as [rel, entry] (rel)}
      {#if entry}
        <a href={routeOfPage(entry.id)} {rel}>
          <small>{t(`manual.${rel}`)}</small>
          {entry.title}
        </a>
      {/if}
    {/each}
  </div>
</div>
