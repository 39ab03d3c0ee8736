<script lang="ts">
  import { version } from "../../../package.json";
  import { KEY_HELP } from "../../lab/actions/keyboard-shortcuts";
  import { t } from "../../i18n/t.svelte";
  import Dialog from "../../ui/Dialog.svelte";
  import { hasKeyboard } from "../../ui/detect-keyboard.svelte";
  import SaveAsHtml from "../../ui/SaveAsHtml.svelte";
  import type { Settings } from "../../ui/settings.svelte";

  let { settings, onclose }: { settings: Settings; onclose: () => void } = $props();

  const GROUPS = Object.keys(KEY_HELP) as (keyof typeof KEY_HELP)[];

  let stage = $state<"storage" | "confirm" | "cleared">("storage");

  function clearStorage(): void {
    if (stage === "confirm") settings.clearStorage();
    stage = stage === "confirm" ? "cleared" : "confirm";
  }
</script>

<Dialog title={t("help.title")} wide={hasKeyboard()} {onclose}>
  <div class="help">
    <p>{t("help.about")}</p>
    <p>{t("help.select")} <a href="#/pieces">{t("help.legend")}</a></p>
    {#if hasKeyboard()}
      <p>{t("help.focus")}</p>
      <div class="groups">
        {#each GROUPS as group (group)}
          <section>
            <h3>{t(`keys.group.${group}`)}</h3>
            <dl>
              {#each KEY_HELP[group] as { keys, command } (command)}
                <dt>
                  {#each keys as key (key)}<kbd>{key}</kbd>{/each}
                </dt>
                <dd>{t(`keys.${command}`)}</dd>
              {/each}
            </dl>
          </section>
        {/each}
      </div>
    {/if}
    <div class="storage flex-row">
      <p class="muted">{t("help.file")}</p>
      <SaveAsHtml hash="" label={t("help.saveFile")} />
    </div>
    <div class="storage flex-row">
      <p class={stage === "confirm" ? "text-danger" : "muted"} role="status">
        {t(`help.${stage}`)}
      </p>
      <button class="button" onclick={clearStorage}>
        {t(stage === "confirm" ? "help.clearAll" : "help.clear")}
      </button>
    </div>
    <p class="muted">Zablab {version}</p>
  </div>
</Dialog>

<style>
  .help {
    display: grid;
    gap: 0.625rem;
    font-size: var(--t-14);
  }

  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(16rem, 1fr));
    gap: 1.25rem;
    margin-block: 0.5rem;
  }

  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: baseline;
    gap: 0.25rem 0.625rem;
    margin-top: 0.5rem;
    font-size: var(--t-13);
    line-height: 1.3;
  }

  dt {
    display: flex;
    justify-content: end;
    gap: 0.1875rem;
  }

  .storage {
    justify-content: space-between;
    gap: 0.5rem;
    padding-top: 0.875rem;
    border-top: 1px solid var(--hair);
  }

  .storage button {
    white-space: normal;
  }
</style>
