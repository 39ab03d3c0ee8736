<!-- The logs of all servers, aligned by zxid, with the entries that travel between them. Fills its parent. -->
<script lang="ts">
  import { formatZxid } from "../../i18n/format";
  import type { LabView } from "../../engine/model/api";
  import { serverHost } from "../../engine/model/hosts";
  import type { Selection } from "../../engine/model/picture/picture";
  import { t } from "../../i18n/t.svelte";
  import Marks from "../pieces/Marks.svelte";
  import { measure, rem, UNMEASURED } from "../../ui/measure";
  import { describeBlankRows, describeCell, describeRepair } from "./labels";
  import { layoutLogs } from "./layout";
  import LogsNote from "./LogsNote.svelte";
  import LogsTargets, { type Picked } from "./LogsTargets.svelte";
  import { drawMotion } from "./entry-animation";
  import { repairsOf } from "./diff-trunc-snap";
  import { drawScene } from "./scene";
  import { logsTable } from "./align-by-zxid";

  type Props = {
    lab: LabView;
    onselect: (selection: Selection) => unknown;
    /** The hosts that the caption is about. */
    focus?: ReadonlySet<string> | null | undefined;
    /** The entries to highlight. */
    zxids?: readonly string[] | undefined;
    /** True for an exported image, which has no buttons. */
    still?: boolean;
    /** True if captions explain each repair, so that the note need not. */
    captioned?: boolean;
  };
  let { lab, onselect, focus, zxids, still = false, captioned = false }: Props = $props();

  let size = $state.raw(UNMEASURED);
  /** Opening another run clears it. */
  let picked = $derived.by((): Picked | null => {
    void lab.runs;
    return null;
  });

  const servers = $derived(lab.stepPicture?.servers ?? []);
  const isPaxos = $derived(servers.some(({ paxos }) => paxos));
  const table = $derived(
    logsTable(servers, lab.stepPicture?.ensemble ?? null, repairsOf(lab, lab.stepPicture)),
  );
  const pickedColumn = $derived(
    table.columns.findIndex((zxid) => zxid && formatZxid(zxid) === picked?.zxid),
  );
  const layout = $derived(layoutLogs(table, size, pickedColumn));
  const scene = $derived(drawScene(table, layout, focus, zxids));
  const motion = $derived(drawMotion(table, layout, lab.picture?.flights ?? [], elapsed));
  const selected = $derived(lab.selection?.kind === "server" ? lab.selection.sid : null);

  const entryText = $derived.by(() => {
    const row = table.rows.find(({ server }) => server.sid === picked?.sid);
    const cell = row?.cells.get(pickedColumn);
    return row && cell ? describeCell(row, cell) : null;
  });
  /** The repair of the selected server, else an ongoing one that the caption names, else the latest. */
  const repairText = $derived.by(() => {
    const repairs = table.rows
      .flatMap(({ server: { sid }, repair }) => (repair ? [{ sid, repair }] : []))
      .sort((a, b) => b.repair.position - a.repair.position);
    const shown =
      repairs.find(({ sid }) => sid === selected) ??
      repairs.find(({ sid, repair }) => !repair.isDone && focus?.has(serverHost(sid))) ??
      repairs[0];
    return shown ? describeRepair(shown.sid, shown.repair) : null;
  });

  function elapsed(position: number): number {
    const story = lab.reducedMotion ? undefined : lab.recording?.story;
    return story ? Math.max(0, lab.storyNow - story.at(position)) : Infinity;
  }

  /** Selects the message under the pointer, or clears the selection. */
  function onclick({ target }: MouseEvent): void {
    if (!(target instanceof Element) || target.closest("button")) return;
    const id = target.closest("[data-flight]")?.getAttribute("data-flight");
    picked = null;
    onselect(id ? { kind: "flight", id } : null);
  }
</script>

<section
  class="logs-view"
  class:calm={lab.reducedMotion}
  class:asking={lab.futureHidden}
  aria-label={t("logs.title")}
>
  <!-- The keyboard selects a message in Details, and clears the selection with Escape. -->
  <div
    class="viewport"
    role="presentation"
    {onclick}
    {@attach measure((measured) => (size = measured))}
  >
    {#if isPaxos}
      <p class="muted">{t("logs.paxos")}</p>
    {:else if size.width > 0}
      {@const viewBox = `0 0 ${layout.width} ${layout.height}`}
      <div class="canvas" style:width={rem(layout.width)} style:height={rem(layout.height)}>
        <svg {viewBox} aria-hidden="true">
          {#each scene as { key, x, marks } (key)}
            <g class="item" transform="translate({x} 0)"><Marks {marks} /></g>
            {#if key === "committedLog"}<Marks marks={motion.lanes} />{/if}
          {/each}
        </svg>
        {#if !still}
          <LogsTargets
            {table}
            {layout}
            {picked}
            {selected}
            onpick={(entry) => (picked = entry)}
            onserver={(sid) => onselect({ kind: "server", sid })}
          />
        {/if}
        <svg {viewBox} aria-hidden="true">
          <Marks marks={motion.marks} />
          {#each motion.carried as { id, y, marks } (id)}
            <g data-flight={id} transform="translate(0 {y})"><Marks {marks} /></g>
          {/each}
        </svg>
      </div>
    {/if}
  </div>
  {#if !isPaxos}
    <LogsNote
      text={entryText ?? describeBlankRows(table) ?? (captioned ? null : repairText)}
      isSpoiler={entryText === null}
    />
  {/if}
</section>

<style>
  .logs-view {
    display: flex;
    flex-direction: column;
    width: 100%;
    height: calc(100% - var(--caption-overhang, 0px));
    /* The view switch, if it lies over the view. */
    padding-top: clamp(0.25rem, var(--switch-width, 0rem), 3rem);
    container-type: inline-size;
  }

  .viewport {
    display: flex;
    flex: 1;
    min-height: 0;
    overflow: hidden auto;
    scrollbar-width: thin;
  }

  .canvas {
    position: relative;
    flex: none;
  }

  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    font-variant-numeric: normal;
    pointer-events: none;
  }

  section:not(.calm) .item {
    transition: transform 200ms ease-out;
  }

  .asking :global([data-spoiler]) {
    visibility: hidden;
  }

  [data-flight] {
    cursor: pointer;
    pointer-events: auto;
  }

  p {
    margin: auto;
    padding: 0 1rem;
    text-align: center;
  }
</style>
