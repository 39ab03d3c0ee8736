<script lang="ts">
  // A new run: one that is ready to be watched, one that somebody has kept, or an ensemble of one's own.
  import { onMount, tick } from "svelte";

  import { t } from "../i18n/t.svelte";
  import LessonList from "../lesson/LessonList.svelte";
  import type { LabApi } from "../model/api";
  import Dialog from "./Dialog.svelte";
  import EnsembleForm from "./EnsembleForm.svelte";
  import Doors from "./first/Doors.svelte";
  import OpenRun from "./first/OpenRun.svelte";
  import { show } from "./first/prepared";
  import Icon from "./Icon.svelte";
  import { actsOf, DEFAULT, scriptOf } from "./presets";

  let { lab, opens = false, onclose, onchoose, onopened, oncompare }: {
    lab: LabApi;
    /** Begins with what somebody has kept. */
    opens?: boolean;
    onclose: () => void;
    onchoose: (script: string, acts: string[]) => Promise<void>;
    /** Another run is open by now. */
    onopened: () => void;
    oncompare: () => void;
  } = $props();

  let inside: HTMLElement;
  /** What had the focus goes away with the one view; the other one takes it. */
  const turn = async (to: boolean): Promise<void> => {
    lab.dismiss();
    opens = to;
    await tick();
    inside.querySelector<HTMLElement>(to ? "[name=link]" : "[data-door=open]")?.focus();
  };
  onMount(() => { if (opens) void turn(true); });

  let bugs = $state(false);
  const leaveBugs = async (): Promise<void> => {
    bugs = false;
    await tick();
    inside.querySelector<HTMLElement>("[data-door=bugs]")?.focus();
  };
  const begin = (script: string, acts: string[]): Promise<void> => {
    onclose();
    return onchoose(script, acts);
  };
</script>

<Dialog title={t(opens ? "first.door.open" : bugs ? "bugs.title" : "ensemble.title")} wide={bugs} {onclose}>
  <div bind:this={inside}>
    {#if opens}
      <OpenRun {lab} {onopened} onback={() => void turn(false)} />
      {#if lab.problem}<p class="refused" role="alert">{lab.problem.message}</p>{/if}
    {:else if bugs}
      {#await import("../bugs/BugList.svelte") then { default: BugList }}
        <BugList onwatch={onopened} onplay={begin} onback={leaveBugs} />
      {/await}
    {:else}
      <h3>{t("lesson.title")}</h3>
      <LessonList onchoose={onopened} />
      <h3 class="own">{t("ensemble.ready")}</h3>
      <Doors
        onshow={(what) => { onclose(); void show(lab, what, onchoose); }}
        onopen={() => void turn(true)}
      />
      <h3 class="own">{t("runs.otherwise")}</h3>
      <div class="otherwise">
        <button class="button bugs" data-door="bugs" onclick={() => { bugs = true; }}>{t("bugs.title")}<Icon name="forward" size={14} /></button>
        <button class="button" data-door="electors" onclick={() => void begin(scriptOf(DEFAULT), actsOf(DEFAULT)).then(oncompare)}>
          <Icon name="compare" size={16} />{t("twin.door")}
        </button>
      </div>
      <h3 class="own">{t("ensemble.own")}</h3>
      <EnsembleForm {lab} onchoose={(script, acts) => void onchoose(script, acts)} />
    {/if}
  </div>
</Dialog>

<style>
  h3 {
    margin-bottom: 8px;
    font-size: var(--t-16);
  }

  .own {
    margin-top: 20px;
    padding-top: 16px;
    border-top: 1px solid var(--hair);
  }

  .otherwise {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }

  .otherwise .button {
    white-space: normal;
  }

  .bugs {
    color: var(--danger);
  }

  .refused {
    margin-top: 12px;
    color: var(--danger);
    font-size: var(--t-14);
  }
</style>
