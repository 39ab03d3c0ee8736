<!-- The trees of all servers side by side: a row for each znode, a column for each server that runs. -->
<script lang="ts">
  import type { ZnodeFrame } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Bell from "./Bell.svelte";
  import "./panes.css";
  import { isOwn, treesAt, znodeRows } from "./trees";
  import Uncommitted from "./Uncommitted.svelte";
  import { wakesAt, watchTable } from "./watches";
  import { nameIn, serverName, timeText } from "./words";
  import ZnodeDetails from "./ZnodeDetails.svelte";

  let { lab }: { lab: LabApi } = $props();
  let own = $state(false);
  let chosen = $state.raw<string | null>(null);

  const picture = $derived(lab.picture);
  const trees = $derived(picture ? treesAt((at) => lab.frameAt(at), picture.cursor.position) : new Map());
  const sids = $derived([...trees.keys()].sort((a, b) => a - b));
  const rows = $derived(znodeRows(trees, sids));
  const shown = $derived(rows.filter(({ path }) => path !== "/" && (own || !isOwn(path))));
  const row = $derived(rows.find(({ path }) => path === chosen) ?? null);
  /** What this very step changed, as server and path. */
  const fresh = $derived(new Set(
    picture?.frame.trees.flatMap(({ sid, znodes }) => znodes.map(({ path }) => `${sid} ${path}`)) ?? [],
  ));
  const cut = $derived(picture?.servers.find(({ sid, up }) => up && up.nodes > (trees.get(sid)?.size ?? Infinity)));
  const clients = $derived(picture?.clients ?? []);
  const watched = $derived(watchTable(clients));
  const position = $derived(lab.cursor.position);
  const wakes = $derived(wakesAt(lab, position));
  /** More watchers than these are counted, not named. */
  const NAMED = 3;

  const textOf = ({ data }: ZnodeFrame): string => (data === "" ? "\"\"" : data ?? t("stored.noData"));
  /** So many characters at the end are always shown: the last digits of a sequential znode say who is first. */
  const END = 6;
</script>

<section class="pane-body" aria-label={t("stored.title")}>
  <h2>{t("stored.title")}</h2>
  {#if sids.length === 0 || shown.length === 0}
    <p class="pane-empty">{t(sids.length === 0 ? "stored.nothing" : "stored.empty")}</p>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keys) -->
    <div class="region" role="region" aria-label={t("stored.region")} tabindex="0">
      <table>
        <thead>
          <tr>
            <th scope="col">{t("stored.znode")}</th>
            {#each sids as sid (sid)}<th scope="col">{serverName(sid)}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each shown as { path, name, depth, cells } (path)}
            {@const wake = wakes.find((one) => one.path === path)}
            <tr class:chosen={path === chosen}>
              <th scope="row">
                <button
                  type="button" aria-pressed={path === chosen} aria-label={path} title={path}
                  style:padding-inline-start="{4 + 10 * Math.min(depth - 1, 6)}px"
                  onclick={() => { chosen = path === chosen ? null : path; }}
                ><span>{depth === 1 ? "/" : ""}{name.slice(0, -END)}</span><span>{name.slice(-END)}</span></button>
                {#each watched.filter((one) => one.path === path) as { kind, hosts } (kind)}
                  <small class="bell" title={t(`stage.watch.${kind}`)}>
                    <Bell /><span class="aside">{t(`stage.watch.${kind}`)}</span>
                    {hosts.length > NAMED ? `×${hosts.length}` : t("stored.wakes", { who: hosts.map((host) => nameIn(picture, host)).join(" ") })}
                  </small>
                {/each}
                {#if wake}<small class="bell muted"><Bell fired /> {t("watches.fired", { time: timeText(wake.at_us) })}</small>{/if}
              </th>
              {#each cells as znode, i (sids[i])}
                <td class:fresh={fresh.has(`${sids[i]} ${path}`)}>
                  {#if znode}
                    <span class:muted={!znode.data} title={textOf(znode)}>{textOf(znode)}</span>
                    <small>{t("stored.version.short", { version: String(znode.version) })}</small>
                  {:else}
                    <span class="muted" aria-label={t("stored.absent")}>–</span>
                  {/if}
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
  {#if sids.length > 0}
    <label><input type="checkbox" bind:checked={own} /> {t("stored.own")}</label>
    <Uncommitted servers={picture?.servers ?? []} />
    {#if cut}<p class="muted">{t("stored.more", { count: trees.get(cut.sid)?.size ?? 0 })}</p>{/if}
    {#if row}<ZnodeDetails {lab} {row} {sids} />{:else if shown.length > 0}<p class="muted">{t("stored.hint")}</p>{/if}
  {/if}
</section>

<style>
  .region { overflow-x: auto; border-radius: var(--r-s); }
  table { width: 100%; border-collapse: separate; border-spacing: 0; font-size: var(--t-14); line-height: 1.35; }
  thead th { padding: 2px 8px 4px 4px; color: var(--muted); font-size: var(--t-12); font-weight: 650; text-align: start; }
  tr > :first-child { position: sticky; z-index: 1; inset-inline-start: 0; background: var(--surface); }
  tbody th, td { border-top: 1px solid var(--hair); text-align: start; vertical-align: middle; }
  td { min-width: 56px; max-width: 108px; padding: 4px 8px 4px 5px; border-inline-start: 3px solid transparent; }
  td span { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  td small { white-space: nowrap; color: var(--muted); font-size: var(--t-12); }
  .bell { display: block; padding: 0 4px 4px; font-size: var(--t-12); font-weight: 500; white-space: nowrap; }
  td.fresh { border-inline-start-color: var(--ok); background: var(--spot); }
  .chosen > * { background: var(--sel); }
  button {
    display: flex; align-items: center; width: 100%; max-width: 150px; min-height: 36px; padding: 0 8px 0 4px;
    border: 1.5px solid transparent; border-radius: var(--r-s); background: none; font: inherit; font-weight: 650; white-space: nowrap;
    cursor: pointer;
  }
  button span { flex: none; white-space: pre; }
  button span:first-child { flex: 0 1 auto; min-width: 0; overflow: hidden; text-overflow: ellipsis; }
  button:hover { border-color: var(--line); }
  button[aria-pressed="true"] { border-color: var(--text); }
  label { display: flex; align-items: center; gap: 8px; min-height: 32px; font-size: var(--t-14); }
  @media (pointer: coarse) { button, label { min-height: 44px; } }
</style>
