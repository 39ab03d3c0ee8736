<!-- The tallies and timers beside a lesson's stage: the current ones, or those that decided the step. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import type { Host } from "../../engine/types";
  import { hostName } from "../../engine/model/hosts";
  import type { Picture, Selection } from "../../engine/model/picture/picture";
  import { tallyOf } from "../../stage/ensemble/dock/content";
  import Dock from "../../stage/ensemble/dock/Dock.svelte";
  import { formatDuration } from "../../stage/ensemble/flags";
  import Icon from "../../ui/Icon.svelte";
  import type { Part } from "./directives";
  import { disclose, hiddenInDock } from "./introduced-parts";
  import type { Evidence, Expiry } from "./step-evidence";

  type Props = {
    picture: Picture;
    /** The picture of the last step, which changes less often. */
    stepPicture: Picture;
    selection: Selection;
    parts: ReadonlySet<Part>;
    /** Whether the running timers are listed. */
    timed: boolean;
    viewpoint: Host | undefined;
    evidence: Evidence | null;
    /** False if only the expired timers are shown. */
    hasPanels: boolean;
  };
  let { picture, stepPicture, selection, parts, timed, viewpoint, evidence, hasPanels }: Props =
    $props();

  const decision = $derived(evidence?.decision);
  const isEarlier = $derived(
    decision && decision.picture.cursor.position < stepPicture.cursor.position,
  );
  const selected = $derived(decision ? decision.selection : selection);
  // The running timers are always those of the present.
  const shown = $derived(
    decision
      ? { ...decision.picture, at_us: picture.at_us, deadlines: picture.deadlines }
      : picture,
  );
  const hidden = $derived(hiddenInDock(parts, tallyOf(decision?.picture ?? stepPicture, selected)));

  const describe = ({ kind, hosts, span_us }: Expiry): string =>
    t(`lesson.expired.${kind}`, {
      hosts: hosts.map((host) => hostName(host, stepPicture)),
      time: formatDuration(span_us),
    });
</script>

{#each evidence?.expiries ?? [] as expiry (expiry)}
  <p class="expiry" data-expired={expiry.kind}>
    <Icon name="clock" size={16} /><span>{describe(expiry)}</span>
  </p>
{/each}
{#if hasPanels}
  <div class="dock">
    {#if isEarlier}<p class="earlier muted">{t("lesson.earlier")}</p>{/if}
    <div class="panels">
      <Dock picture={disclose(shown, parts, timed)} selection={selected} {hidden} {viewpoint} />
    </div>
  </div>
{/if}

<style>
  .dock {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    max-height: 26rem;
  }

  .panels {
    position: relative;
    flex: 1 0 4.625rem;
  }

  .panels > :global(*) {
    position: absolute;
    inset: 0.3125rem;
    width: auto;
    height: auto;
  }

  .expiry {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    gap: 0.5rem;
    padding: 0.375rem 0.625rem;
    border-radius: var(--r-s);
    background: var(--spot);
    font-size: var(--t-14);
    font-weight: 600;
    line-height: 1.3;
  }

  .earlier {
    padding-inline: 0.3125rem;
    font-size: var(--t-13);
    line-height: 1rem;
  }

  @media (width < 45em) {
    .dock {
      flex: none;
      margin-block: -0.25rem -0.625rem;
    }
  }
</style>
