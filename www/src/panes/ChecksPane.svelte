<!-- The invariants at the cursor: which are broken and by what, and all that hold. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import Icon from "../shell/Icon.svelte";
  import type { Show } from "../shell/tabs";
  import CopyBreak from "./CopyBreak.svelte";
  import { groupsFor, sentence } from "./invariants";
  import { breaksOf } from "./witnesses";
  import Witnesses from "./Witnesses.svelte";

  let { lab, onshow }: { lab: LabApi; onshow: Show } = $props();
  const ICONS = { holds: "tick", broken: "crash", atEnd: "minus" } as const;
  const isPaxos = $derived(lab.picture?.servers.some(({ paxos }) => paxos) ?? false);
  const groups = $derived(groupsFor(isPaxos));
  const violations = $derived(lab.picture?.broken);
  const broken = $derived(new Set(violations?.map(({ invariant }) => invariant)));
  const breaks = $derived(breaksOf(lab));
  const checked = $derived(groups.flatMap(({ rules }) => rules).filter(({ live }) => live).length);
</script>

<section class="pane-body" aria-label={t("tab.checks")}>
  <h2>{broken.size > 0 ? t("checks.some", { count: broken.size }) : t("checks.all", { count: checked })}</h2>
  {#each breaks as one (one)}
    {@const { invariant, message } = one.violation}
    <div class="pane-card break" class:later={!broken.has(invariant)}>
      <h3>{t(broken.has(invariant) ? "checks.is" : "checks.later", { id: invariant })}</h3>
      <p><b>{sentence(invariant)}</b></p>
      <Witnesses {lab} of={one} ongo={() => onshow("diagram")} />
      <p class="muted">{t("checks.found")} <span lang="en">{message}</span></p>
      <div class="pane-row"><CopyBreak {lab} position={one.position} /></div>
    </div>
  {:else}
    <p class="muted">{t("checks.hint")}</p>
  {/each}
  {#each groups as { name, rules } (name)}
    <div class="pane-section">
      <h3>{t(`checks.group.${name}`)}</h3>
      <ul class="pane-list">
        {#each rules as { id, live } (id)}
          {@const state = broken.has(id) ? "broken" : live ? "holds" : "atEnd"}
          <li data-rule={id} data-state={state}>
            <b><Icon name={ICONS[state]} size={16} />{id}</b>
            <span>{sentence(id)} <small class:aside={state === "holds"}>{t(`checks.state.${state}`)}</small></span>
          </li>
        {/each}
      </ul>
    </div>
  {/each}
</section>

<style>
  .break { border-color: var(--danger); }
  .break h3 { color: var(--danger); }
  .later { border-style: dashed; }
  li { position: relative; display: grid; grid-template-columns: 3.25rem minmax(0, 1fr); align-items: start; font-size: var(--t-14); line-height: 1.45; }
  li b { display: flex; align-items: center; gap: 3px; color: var(--ok); }
  small { display: block; font-size: var(--t-12); }
  [data-state="broken"] :is(b, small) { color: var(--danger); font-weight: 750; }
  [data-state="atEnd"] :is(b, small) { color: var(--muted); }
</style>
