<!-- The invariants at the cursor, and the evidence of each violation. -->
<script lang="ts" module></script>

<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabWith } from "../../../engine/model/api";
  import Icon from "../../../ui/Icon.svelte";
  import type { Show } from "../../../ui/views";
  import { getPanel } from "../navigation";
  import Section from "../Section.svelte";
  import { sections } from "../sections.svelte";
  import CopyLink from "./CopyLink.svelte";
  import { describeInvariant, type InvariantGroup, invariantGroups } from "./invariants";
  import { violationsOf } from "./violations";
  import Witnesses from "./Witnesses.svelte";

  let { lab, onshow }: { lab: LabWith<"player" | "queries" | "select">; onshow: Show } = $props();

  const ICONS = { holds: "check", violated: "close", unchecked: "minus" } as const;

  const isPaxos = $derived(lab.picture?.servers.some(({ paxos }) => paxos) ?? false);
  const groups = $derived(invariantGroups(isPaxos));
  const reports = $derived(lab.picture?.broken);
  const violated = $derived(new Set(reports?.map(({ invariant }) => invariant)));
  const violations = $derived(violationsOf(lab));
  const unchecked = $derived(lab.replay?.unchecked ?? []);
  const isChecked = ({ id, everyStep }: InvariantGroup["invariants"][number]): boolean =>
    everyStep && !unchecked.includes(id);
  const checked = $derived(groups.flatMap(({ invariants }) => invariants).filter(isChecked).length);

  const panel = getPanel();
  $effect(() => {
    if (sections.requested !== "violations") return;
    sections.requested = null;
    panel()?.scrollTo({ top: 0 });
    panel()?.focus({ preventScroll: true });
  });
</script>

<div class="checks grid-column">
  <h2>
    {violated.size > 0
      ? t("checks.violated", { count: violated.size })
      : t("checks.hold", { count: checked })}
  </h2>
  {#each violations as violation (violation)}
    {const { invariant, message } = $derived(violation.report)}
    {const later = $derived(violation.position > lab.cursor.position)}
    <article class={["inspector-card", { later }]}>
      <h3 class="text-danger">{t(later ? "checks.later" : "checks.now", { id: invariant })}</h3>
      <p><b>{describeInvariant(invariant)}</b></p>
      <Witnesses {lab} {violation} onfollow={() => onshow("diagram")} />
      <p class="inspector-note">{t("checks.report")} <span lang="en">{message}</span></p>
      {#if !lab.replay}
        <div class="copy"><CopyLink {lab} position={violation.position} /></div>
      {/if}
    </article>
  {:else}
    <p class="muted">{t(unchecked.length > 0 ? "checks.hint.recording" : "checks.hint")}</p>
  {/each}
  {#each groups as { name, invariants } (name)}
    {const failed = $derived(invariants.filter(({ id }) => violated.has(id)).length)}
    {const holding = $derived(invariants.filter(isChecked).length)}
    {const skipped = $derived(invariants.filter(({ id }) => unchecked.includes(id)).length)}
    <Section
      id="checks.{name}"
      title={t(`checks.group.${name}`)}
      summary={
        failed > 0
          ? t("checks.group.violated", { count: failed })
          : skipped > 0
            ? t("checks.group.partly", { count: holding, skipped })
            : t("checks.group.hold", { count: holding })
      }
      openByDefault={failed > 0 || isPaxos}
    >
      <ul class="inspector-list">
        {#each invariants as invariant (invariant.id)}
          {const { id } = $derived(invariant)}
          {const state = $derived(
            violated.has(id) ? "violated" : isChecked(invariant) ? "holds" : "unchecked",
          )}
          <li data-invariant={id} data-state={state}>
            <b class="text-ok"><Icon name={ICONS[state]} size={14} />{id}</b>
            <span>
              {describeInvariant(id)}
              <small class={{ "visually-hidden": state === "holds" }}>
                {t(
                  `checks.state.${state === "unchecked" && unchecked.includes(id) ? "unrecorded" : state}`,
                )}
              </small>
            </span>
          </li>
        {/each}
      </ul>
    </Section>
  {/each}
</div>

<style>
  .checks {
    gap: 0.75rem;
  }

  h2 {
    font-size: 1.1875rem;
    line-height: 1.25;
  }

  article {
    gap: 0.5rem;
    border-color: var(--danger);
    background: var(--danger-bg);
  }

  .later {
    border-style: dashed;
    background: none;
  }

  .copy {
    display: grid;
    justify-items: start;
    gap: 0.5rem;
    padding-bottom: 0.125rem;
  }

  li {
    position: relative;
    display: grid;
    grid-template-columns: 3rem minmax(0, 1fr);
    align-items: start;
  }

  li b {
    display: flex;
    align-items: center;
    gap: 0.1875rem;
  }

  small {
    display: block;
    font-size: var(--t-12);
  }

  [data-state="violated"] :is(b, small) {
    color: var(--danger);
    font-weight: 700;
  }

  [data-state="unchecked"] :is(b, small) {
    color: var(--muted);
  }
</style>
