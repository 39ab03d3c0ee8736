<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Dialog from "./Dialog.svelte";
  import { hasKeys } from "./keyboard.svelte";
  import { HELP, HELP_COLUMNS } from "./keys";

  let { onclose, onruns }: { onclose: () => void; onruns: () => void } = $props();

  // The next dialog comes when this one is gone, so that the focus finds its way back from there, too.
  let next = $state.raw<(() => void) | null>(null);
  const toRuns = (event: MouseEvent): void => {
    next = onruns;
    (event.currentTarget as HTMLElement).closest("dialog")?.close();
  };
</script>

<Dialog title={t("help.title")} wide={hasKeys()} onclose={() => (next ?? onclose)()}>
  <p>{t("help.what")}</p>
  <p>{t("help.touch")}</p>
  <ul>
    <li><a href="#/pieces">{t("help.pieces")}</a></li>
    <li><button type="button" class="link" onclick={toRuns}>{t("help.runs")}</button></li>
  </ul>
  {#if hasKeys()}{@render keys()}{/if}
</Dialog>

{#snippet keys()}
  <div class="columns">
    {#each HELP_COLUMNS as groups (groups[0])}
      <div>
        {#each groups as group (group)}
          <table>
            <caption>{t(`help.${group}`)}</caption>
            <thead>
              <tr>
                {#each ["help.keys", "help.does"] as const as key (key)}
                  <th scope="col"><span class="aside">{t(key)}</span></th>
                {/each}
              </tr>
            </thead>
            <tbody>
              {#each HELP[group] as { keys, command } (command)}
                <tr>
                  <td>{#each keys as key, index (key)}{#if index > 0}{" "}{/if}<kbd>{key}</kbd>{/each}</td>
                  <td>{t(`key.${command}`)}</td>
                </tr>
              {/each}
            </tbody>
          </table>
        {/each}
      </div>
    {/each}
  </div>
  <p class="muted">{t("help.walk")}</p>
{/snippet}

<style>
  p {
    font-size: var(--t-14);
  }

  p + p {
    margin-top: 8px;
  }

  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 24px;
    margin-top: 10px;
    padding: 0;
    font-size: var(--t-14);
    font-weight: 600;
    list-style: none;
  }

  .link {
    padding: 0;
    border: 0;
    background: none;
    color: var(--link);
    font-weight: inherit;
    text-decoration: underline;
    cursor: pointer;
  }

  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: 0 24px;
    margin: 14px 0 12px;
  }

  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--t-14);
    line-height: 1.4;
  }

  table + table {
    margin-top: 14px;
  }

  caption {
    padding-bottom: 4px;
    font-weight: 700;
    text-align: start;
  }

  th {
    padding: 0;
  }

  td {
    padding: 2px 8px 2px 0;
    border-top: 1px solid var(--hair);
    vertical-align: baseline;
  }

  td:first-child {
    width: 1%;
    padding-inline-end: 10px;
    white-space: nowrap;
  }

  a,
  .link {
    display: inline-flex;
    align-items: center;
    min-height: 24px;
  }

  @media (pointer: coarse) {
    a,
    .link {
      min-height: 44px;
    }
  }

  @media (width < 26.25em) {
    td:first-child {
      width: auto;
      white-space: normal;
      overflow-wrap: anywhere;
    }
  }

  @media (width < 45em) {
    .columns > div + div {
      margin-top: 14px;
    }
  }
</style>
