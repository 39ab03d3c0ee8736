<script lang="ts">
  import type { Snippet } from "svelte";

  import { type Language, LANGUAGE_NAMES, LANGUAGES } from "../i18n/language";
  import { currentLanguage, setLanguage, t } from "../i18n/t.svelte";
  import Icon from "./Icon.svelte";
  import LoadError from "./LoadError.svelte";
  import Menu from "./Menu.svelte";
  import { type Settings, TEXT_SIZES, THEMES } from "./settings.svelte";

  type Props = {
    settings: Settings;
    /** Further buttons. The argument closes the menu. */
    actions?: Snippet<[() => void]> | undefined;
  };
  let { settings, actions }: Props = $props();

  const OPTIONS = ["calm", "everyMessage", "heartbeats", "letters"] as const;

  let failedLanguage = $state<Language | null>(null);

  async function changeLanguage(language: Language): Promise<void> {
    await setLanguage(language);
    failedLanguage = null;
  }
</script>

<Menu label={t("settings.title")} class="button quiet icon" align="end">
  {#snippet trigger()}<Icon name="settings" />{/snippet}
  {#snippet children(close)}
    <div class="settings">
      <fieldset>
        <legend>{t("settings.language")}</legend>
        <div class="segment">
          {#each LANGUAGES as language (language)}
            <button
              lang={language}
              aria-pressed={currentLanguage() === language}
              onclick={() => changeLanguage(language).catch(() => (failedLanguage = language))}
            >
              {LANGUAGE_NAMES[language]}
            </button>
          {/each}
        </div>
      </fieldset>
      {#if failedLanguage}
        {const language = $derived(failedLanguage)}
        <LoadError retry={() => changeLanguage(language)} />
      {/if}
      <fieldset>
        <legend>{t("settings.theme")}</legend>
        <div class="segment">
          {#each THEMES as theme (theme)}
            <button
              aria-pressed={settings.theme === theme}
              onclick={() => settings.set("theme", theme)}
            >
              {t(`theme.${theme}`)}
            </button>
          {/each}
        </div>
      </fieldset>
      <fieldset>
        <legend>{t("settings.textSize")}</legend>
        <div class="segment">
          {#each TEXT_SIZES as size (size)}
            <button
              aria-pressed={settings.textSize === size}
              onclick={() => settings.set("textSize", size)}
            >
              {t(`textSize.${size}`)}
            </button>
          {/each}
        </div>
      </fieldset>
      <div class="options">
        {#each OPTIONS as name (name)}
          <label class="checkbox">
            <input
              type="checkbox"
              checked={settings[name]}
              onchange={(event) => settings.set(name, event.currentTarget.checked)}
            />
            {t(`settings.${name}`)}
          </label>
        {/each}
      </div>
      {#if actions}<div class="actions">{@render actions(close)}</div>{/if}
    </div>
  {/snippet}
</Menu>

<style>
  .settings {
    display: grid;
    gap: 0.75rem;
    width: 17.5rem;
    max-width: 100%;
    padding: 0.5rem;
  }

  fieldset {
    min-width: 0;
    padding: 0;
    border: 0;
  }

  legend {
    padding: 0 0 0.3125rem;
    font-size: var(--t-13);
    font-weight: 600;
  }

  .segment {
    display: flex;
  }

  .options {
    display: grid;
  }

  .actions {
    display: grid;
    justify-items: start;
    margin: 0 -0.5rem -0.375rem;
    padding-top: 0.375rem;
    border-top: 1px solid var(--hair);
  }
</style>
