<script lang="ts" module>
  export type Asked = "ensemble" | "open" | "share" | "settings" | "help";
</script>

<script lang="ts">
  import type { Snippet } from "svelte";
  import { LANGUAGE_NAMES, LANGUAGES } from "../i18n/language";
  import { currentLanguage, setLanguage, t } from "../i18n/t.svelte";
  import Drawing from "./Drawing.svelte";
  import { FIRST_ICONS } from "./first-icons";
  import type { Settings } from "./settings.svelte";

  // Without `onask` it is above a page that has no run.
  let { settings, onask, children }: { settings: Settings; onask?: (what: Asked) => void; children: Snippet } = $props();

  const SHORT = { "en": "EN", "zh-CN": "中文" } as const;
</script>

<header class="top">
  <a class="brand" href="#/lab">
    <svg width="28" height="28" viewBox="0 0 28 28" aria-hidden="true">
      <path class="badge" d="M14 1.5 25 7.800v12.400L14 26.5 3 20.200V7.800Z" />
      <path class="zed" d="M9.5 9.500h9L9.5 18.500h9" />
    </svg>
    Zablab
  </a>
  {#if onask}
    <a class="button learn" href="#/learn">{t("top.course")}</a>
    <button class="button new" aria-label={t("top.ensemble")} onclick={() => onask("ensemble")}>
      <Drawing path={FIRST_ICONS.plus} />
      <span class="word">{t("top.ensemble")}</span>
    </button>
    <button class="button open" onclick={() => onask("open")}>
      <Drawing path={FIRST_ICONS.open} />
      {t("top.open")}
    </button>
  {/if}
  {@render children()}
  <div class="right">
    {#if onask}
      <button class="button share" onclick={() => onask("share")} aria-label={t("top.share")}>
        <Drawing path={FIRST_ICONS.share} />
        <span class="word">{t("top.share")}</span>
      </button>
    {/if}
    <div class="segment" role="group" aria-label={t("top.language")}>
      {#each LANGUAGES as language (language)}
        <button
          lang={language}
          aria-pressed={currentLanguage() === language}
          aria-label="{SHORT[language]} {LANGUAGE_NAMES[language]}"
          onclick={() => setLanguage(language)}
        >{SHORT[language]}</button>
      {/each}
    </div>
    <button
      class="button theme"
      aria-label={t("top.theme", { theme: t(`theme.${settings.theme}`) })}
      title={t("top.theme", { theme: t(`theme.${settings.theme}`) })}
      onclick={() => settings.turnTheme()}
    >
      <Drawing path={FIRST_ICONS.theme} />
    </button>
    {#if onask}
      <button class="button settings" aria-label={t("top.settings")} onclick={() => onask("settings")}>
        <Drawing path={FIRST_ICONS.settings} />
      </button>
      <button class="button help" aria-label={t("top.help")} onclick={() => onask("help")}>
        <Drawing path={FIRST_ICONS.help} />
      </button>
    {/if}
  </div>
</header>

<style>
  .top {
    display: flex;
    align-items: center;
    gap: 14px;
    height: 100%;
    padding: 0 20px;
    border-bottom: 1px solid var(--hair);
    background: var(--surface);
  }

  .brand {
    display: flex;
    align-items: center;
    gap: 9px;
    color: var(--text);
    font-size: var(--t-18);
    font-weight: 800;
    text-decoration: none;
  }

  .learn {
    flex: none;
    color: inherit;
    text-decoration: none;
  }

  .badge {
    fill: var(--ink-btn);
  }

  .zed {
    fill: none;
    stroke: var(--ink-btn-text);
    stroke-width: 3;
    stroke-linejoin: round;
    stroke-linecap: round;
  }

  .brand,
  .new,
  .open,
  .right {
    flex: none;
  }

  .right {
    display: flex;
    align-items: center;
    gap: 12px;
    margin-inline-start: auto;
  }

  /* The dialog of a new run leads there, too. */
  @media (width < 58em) {
    .word,
    .open {
      display: none;
    }
  }

  /* The name of a branch needs that room. */
  @media (width < 75em) {
    .top:has(:global(.crumb)) :is(.word, .open) {
      display: none;
    }
  }

  @media (width < 45em) {
    .top {
      gap: 4px;
      padding: 0 8px;
    }

    .right {
      gap: 4px;
    }

    .segment {
      padding-block: 0;
    }

    .segment button {
      padding: 0 7px;
      white-space: nowrap;
    }

    .button {
      min-height: 44px;
      min-width: 44px;
      padding: 0 8px;
    }

    .brand {
      font-size: 0;
      gap: 0;
    }
  }

  /* The settings have the theme too. */
  @media (width < 30em) {
    .top:has(.learn) :is(.brand, .theme) {
      display: none;
    }

    .right {
      flex: 0 1 auto;
      min-width: 0;
    }

    .right > .button {
      flex: 0 1 44px;
      min-width: 32px;
      padding: 0;
    }
  }

  @media (width < 24em) {
    .segment button,
    .button {
      min-width: 36px;
      padding: 0 3px;
    }
  }
</style>
