<!-- The states of each server and session over time. A dashed box marks the incident. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { moveFocus } from "./arrow-keys";
  import { chartOf } from "./chart";
  import { logs } from "./state.svelte";
  import { formatPeriod } from "./time";
  import type { Incident, Moment, Span } from "./types";
  import { factLine, paragraph } from "./wording";

  type Props = { moment: Moment; incident: Incident | null; onlines: () => Promise<void> };
  let { moment, incident, onlines }: Props = $props();

  /** A span that is too short for its label has a symbol, which the legend explains. */
  const SYMBOLS: Partial<Record<Span["role"], string>> = {
    Looking: "?",
    Following: "F",
    Leading: "L",
    Followed: "L",
    Observing: "O",
    Connected: "+",
    Disconnected: "−",
    Expired: "×",
  };
  /** A narrower box would vanish behind the spans. */
  const THIN_BOX_PERCENT = 3;

  const { spans, row, earlier, later } = $derived(moment);
  const { axis, left, right, ends, covers } = $derived(chartOf(moment, incident));
  const lanes = $derived(spans.filter(({ lane }, index) => lane !== spans[index - 1]?.lane));
  const roles = $derived(
    spans.map(({ role }) => role).filter((role, index, all) => all.indexOf(role) === index),
  );
  const widthOf = ({ from, to }: Span): number =>
    axis.x(Math.max(to.position, from.position + 1)) - axis.x(from.position);
  /** The chart has one tab stop, on the span that is easiest to see. */
  const widest = $derived(spans.reduce((a, b) => (widthOf(b) > widthOf(a) ? b : a)));

  let chart = $state<HTMLElement>();

  // A chart that is wider than its card starts just before the incident.
  $effect(() => {
    if (chart) chart.scrollLeft = (chart.scrollWidth * left) / 100 - chart.clientWidth / 4;
  });

  const isSessionState = (role: Span["role"]): role is "Connected" | "Disconnected" | "Expired" =>
    role === "Connected" || role === "Disconnected" || role === "Expired";

  function nameOf({ role, server, session }: Span): string {
    if (!isSessionState(role)) return `S${server ?? "?"}`;
    return session ? t("reader.session", { id: session }) : t("reader.session.unknown");
  }

  function roleName(role: Span["role"]): string {
    if (role === "Followed") return t("reader.followed");
    return isSessionState(role) ? t(`reader.session.${role}`) : role.toUpperCase();
  }

  function labelOf({ role, epoch, leader }: Span): string {
    const name = roleName(role);
    if (role === "Leading" && epoch !== null)
      return t("reader.span", { role: name, epoch: String(epoch) });
    return role === "Following" && leader !== null ? `${name} S${leader}` : name;
  }
</script>

<section class="reader-roles" aria-label={t("reader.roles")}>
  <div bind:this={chart} class="reader-chart">
    <div class="reader-plot" style:--stops={axis.stops}>
      <div class="reader-lanes">
        {#if incident}
          <div
            class={["reader-box", { "reader-thin": right - left < THIN_BOX_PERCENT }]}
            data-severity={incident.severity}
            style:left="min({left}%, 100% - 0.375rem)"
            style:right="{100 - right}%"
          ></div>
        {/if}
        {#each lanes as first (first.lane)}
          <div
            class={["reader-lane", { "reader-session": isSessionState(first.role) }]}
            role="group"
            aria-label={nameOf(first)}
          >
            <b>{nameOf(first)}</b>
            {#each spans.filter(({ lane }) => lane === first.lane) as span, index (index)}
              {const title = $derived(
                factLine([labelOf(span), formatPeriod(span.from.time, span.to.time)]),
              )}
              <button
                data-role={span.role}
                {title}
                aria-label={title}
                tabindex={span === widest ? 0 : -1}
                style:left="min({axis.x(span.from.position)}%, 100% - 0.5rem)"
                style:width="{widthOf(span)}%"
                onclick={() => logs.openLine(span.from.position, "explained").then(onlines)}
                onkeydown={(event) => moveFocus(event, chart)}
              >
                <span>{labelOf(span)}</span>
                <b>{SYMBOLS[span.role]}</b>
              </button>
            {/each}
          </div>
        {/each}
        {#if (logs.showsLines || !incident) && covers(row.position)}
          <div class="reader-cursor" style:left="{axis.x(row.position)}%"></div>
        {/if}
      </div>
      <div class="reader-ends">
        <span style:width="{left}%"></span>
        <p style:min-width="{right - left}%">
          <span>{ends[0]}</span>
          {#if ends[1]}<span class="reader-dash"></span><span>{ends[1]}</span>{/if}
        </p>
      </div>
    </div>
  </div>
  <div class="reader-bar reader-legend">
    {#each roles as role (role)}
      <span class="muted"><b data-role={role}>{SYMBOLS[role]}</b> {roleName(role)}</span>
    {/each}
    <p class="muted">
      {paragraph([t("reader.scale"), ends[0] && lanes.length > 1 ? t("reader.clock") : ""])}
    </p>
    {#if earlier !== null}
      <button class="button" onclick={() => logs.select(earlier, "explained")}>
        {t("reader.earlier")}
      </button>
    {/if}
    {#if later !== null}
      <button class="button" onclick={() => logs.select(later, "explained")}>
        {t("reader.later")}
      </button>
    {/if}
  </div>
</section>
