<!-- What can be done to what is selected, as buttons. One that cannot be pressed now stays, and says why. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import type { LabApi } from "../model/api";
  import type { Selection } from "../model/picture";
  import { ACT_ICONS, type ActId, endsOf, type Move, type Possible, possible } from "../shell/acts";
  import { moving } from "../shell/arrival";
  import Icon from "../shell/Icon.svelte";

  let { lab, acts, primary, of = lab.selection }: {
    lab: LabApi; acts: readonly ActId[]; primary?: ActId;
    /** What is acted on, if not the selection. */
    of?: Selection;
  } = $props();
  const offered = $derived.by(() => {
    const { picture } = lab;
    return picture ? acts.map((act) => possible(act, of, picture)) : [];
  });

  async function press(what: Possible): Promise<void> {
    if (!("doing" in what)) return;
    const { doing } = what;
    if ("step" in doing) await lab.step(doing.step);
    else if ("move" in doing) await move(doing.id, doing.move);
    else if ("line" in doing && await lab.act(doing.line) && doing.then !== undefined) await lab.act(doing.then);
  }

  async function move(id: string, how: Move): Promise<void> {
    const step = lab.picture && lab.course && moving(id, how, lab.picture, lab.course.record);
    if (step) await lab.step(step);
    else lab.refuse(t(`none.${how === "ahead" || how === "behind" ? how : "arrival"}`));
  }
</script>

<div class="pane-row">
  {#each offered as what (what.act)}
    {@const why = "why" in what ? t(`why.${what.why}`) : null}
    <button
      type="button" class="button" class:primary={what.act === primary && why === null} aria-disabled={why === null ? undefined : true}
      title={why ?? undefined} onclick={() => void press(what)}
    >
      <Icon name={ACT_ICONS[what.act]} size={16} />
      {t(`act.${what.act}`, endsOf(of, lab.picture ?? undefined))}{#if why}<span class="aside">: {why}</span>{/if}
    </button>
  {/each}
</div>
