<!-- Edits a draft. The stored draft is the only state, so that every tab shows the same. -->
<script lang="ts">
  import { onMount, tick } from "svelte";

  import { isLesson, type LessonId, loadLesson } from "../../course/lesson/catalogue";
  import { t } from "../../i18n/t.svelte";
  import type { Article } from "../../manual/texts";
  import Icon from "../../ui/Icon.svelte";
  import LazyComponent from "../../ui/LazyComponent.svelte";
  import type { Settings } from "../../ui/settings.svelte";
  import ChangedSteps from "../playlist/ChangedSteps.svelte";
  import { editorAddress, readDraft, saveDraft } from "../playlist/drafts";
  import ItemFields from "./ItemFields.svelte";
  import ItemPicker from "./ItemPicker.svelte";
  import LectureMaterials from "./LectureMaterials.svelte";
  import { itemKind, itemTitle, playlistTitle } from "../playlist/items";
  import { itemMinutes, minutesOf, stepMinutes } from "../playlist/estimate-duration";
  import {
    addressOf,
    isWithinLimits,
    type Item,
    type Playlist,
    TITLE_MAX,
  } from "../playlist/playlist-format";
  import ShareButton from "../playlist/ShareButton.svelte";
  import { hasUnsaved } from "../playlist/cross-tab-storage.svelte";
  import WithholdField from "../playlist/WithholdField.svelte";

  type Props = {
    settings: Settings;
    name: string;
    /** Edits the homework of the draft instead of the draft itself. */
    isHomework: boolean;
    scenarios: readonly Article[];
  };
  let { settings, name, isHomework, scenarios }: Props = $props();

  const draft = $derived(readDraft(name));
  const playlist = $derived(isHomework ? draft?.homework : draft);
  const items = $derived(playlist?.items ?? []);

  let expanded = $state<number | null>(null);
  let notice = $state("");
  let removed = $state.raw<{ item: Item; index: number } | null>(null);
  /** The example in the scenario editor. Without a script, it is a new one. */
  let building = $state.raw<{ index: number; script?: string } | null>(null);
  let page = $state<HTMLElement>();

  const focus = (selector: string): Promise<void> =>
    tick().then(() => page?.querySelector<HTMLElement>(selector)?.focus());
  onMount(() => page?.focus({ preventScroll: true }));

  function update(changes: Partial<Playlist>): boolean {
    if (!draft || !playlist) return false;
    const edited = { ...playlist, ...changes };
    const changed = isHomework ? { ...draft, homework: edited } : edited;
    const fits = isWithinLimits(changed);
    if (fits) saveDraft(name, changed);
    notice = fits ? "" : t("playlist.full");
    removed = null;
    return fits;
  }

  const splice = (index: number, count: number, ...added: Item[]): boolean =>
    update({ items: [...items.slice(0, index), ...added, ...items.slice(index + count)] });

  function add(item: Item): void {
    if (!splice(items.length, 0, item)) return;
    notice = t("playlist.added", { title: itemTitle(item, scenarios), count: items.length });
    expanded = item.is === "slide" || item.is === "question" ? items.length - 1 : null;
    if (expanded !== null) void focus("li:last-child input");
    if (playlist?.use === "lecture" && item.is === "lesson" && isLesson(item.id))
      planMinutes(items.length - 1, item.id).catch(console.warn);
  }

  /** Replaces a new lesson's estimate by the time that its steps take, once they have loaded. */
  async function planMinutes(index: number, id: LessonId): Promise<void> {
    const draftName = name;
    const { steps } = await loadLesson(id);

    // The editor may have been closed meanwhile, so its own copy of the draft may be out of date.
    const saved = readDraft(draftName);
    const item = saved?.items[index];
    if (!saved || item?.is !== "lesson" || item.id !== id || item.minutes !== undefined) return;
    const timed = { ...item, minutes: stepMinutes(steps) };
    const planned = saved.items.map((old, at) => (at === index ? timed : old));
    saveDraft(draftName, { ...saved, items: planned });
  }

  function remove(index: number, item: Item): void {
    splice(index, 1);
    removed = { item, index };
    expanded = null;
    notice = t("playlist.removed", { title: itemTitle(item, scenarios) });
    void focus("[data-undo]");
  }

  function restore(index: number, item: Item): void {
    splice(index, 0, item);
    expanded = null;
    void focus(`li:nth-child(${index + 1}) button`);
  }

  function moveTo(from: number, to: number): boolean {
    const [item, others] = [items[from], items.filter((_, index) => index !== from)];
    if (!item || !items[to]) return false;
    return update({ items: [...others.slice(0, to), item, ...others.slice(to)] });
  }

  function move(index: number, by: 1 | -1): void {
    if (!moveTo(index, index + by)) return;
    expanded = null;
    void focus(`li:nth-child(${index + by + 1}) [data-move="${by}"]`);
  }

  function place(from: number, to: number): void {
    if (!moveTo(from, to)) return;
    expanded = to;
    void focus("[data-place]");
  }

  function keepExample(example: Item & { is: "run" }): void {
    const index = building?.index ?? items.length;
    const old = items[index];
    building = null;
    if (old?.is === "run") splice(index, 1, { ...old, source: example.source });
    else add(example);
  }
</script>

{#if draft && playlist}
  {const isEmpty = $derived(items.length === 0)}
  <!-- A lecture with homework assigns that, and not the predictions that the class has seen. -->
  {const isAssigned = $derived(playlist.homework === undefined)}
  <div class="playlist-stack" tabindex="-1" bind:this={page}>
    <h1>{t(`playlist.edit.${playlist.use}`)}</h1>
    {#if isHomework}
      <p>
        <a href={editorAddress(name)}>{t("playlist.toLecture", { title: playlistTitle(draft) })}</a>
      </p>
    {/if}
    <div class="playlist-row playlist-form">
      <label class="field playlist-grow">
        {t("playlist.title")}
        <input
          dir="auto"
          maxlength={TITLE_MAX}
          placeholder={t(`playlist.untitled.${playlist.use}`)}
          value={playlist.title}
          oninput={({ currentTarget }) => update({ title: currentTarget.value })}
        />
      </label>
      <button
        class={["button", { primary: playlist.use === "lecture" }]}
        disabled={isEmpty}
        onclick={() => (window.location.hash = addressOf(playlist, "lecture"))}
      >
        <Icon name="present" size={16} />{t("header.present")}
      </button>
      {#if isAssigned}
        <ShareButton
          {playlist}
          {scenarios}
          use="assignment"
          primary={playlist.use === "assignment"}
        />
      {/if}
      <ShareButton playlist={draft} use="lecture" />
      {#if playlist.use === "assignment" && !isHomework && items.some(({ notes }) => notes)}
        <a class="button" href="#/learn/teach/notes/{name}">{t("notes.title")}</a>
      {/if}
    </div>
    {#if playlist.use === "lecture"}
      <ChangedSteps lecture={playlist} onchange={update} />
      <LectureMaterials {name} lecture={playlist} {scenarios} onchange={update} />
    {/if}
    {#if isAssigned || playlist.withheld}<WithholdField {playlist} onchange={update} />{/if}
    {#if hasUnsaved()}<p class="text-danger" role="alert">{t("playlist.unsaved")}</p>{/if}
    <div class="playlist-columns">
      <section class="playlist-card">
        <h2>
          {t("playlist.count", { count: items.length })}
          {#if minutesOf(playlist) > 0}
            <span class="muted">{t("playlist.minutes", { count: minutesOf(playlist) })}</span>
          {/if}
        </h2>
        <p class="muted">{t(isEmpty ? "playlist.empty" : "playlist.saved")}</p>
        <ol class="plain-list playlist-list" aria-label={t("playlist.items")}>
          {#each items as item, index (index)}
            {const title = $derived(itemTitle(item, scenarios))}
            <li>
              <div class="playlist-entry">
                <span>
                  <b>{index + 1}. <bdi>{title}</bdi></b>
                  <small class="muted">
                    {itemKind(item)} ·
                    {t("playlist.minutes", {
                      count: itemMinutes(item),
                    })}
                  </small>
                </span>
                <button
                  class="button quiet"
                  aria-expanded={expanded === index}
                  onclick={() => (expanded = expanded === index ? null : index)}
                >
                  {t("header.edit")}
                </button>
                {#each [-1, 1] as const as by (by)}
                  <button
                    class="button quiet icon"
                    data-move={by}
                    aria-label={t(by < 0 ? "playlist.up" : "playlist.down", { title })}
                    aria-disabled={!items[index + by]}
                    onclick={() => move(index, by)}
                  >
                    <Icon name={by < 0 ? "up" : "down"} size={16} />
                  </button>
                {/each}
                <button
                  class="button quiet icon"
                  aria-label={t("playlist.remove", { title })}
                  onclick={() => remove(index, item)}
                >
                  <Icon name="close" size={16} />
                </button>
              </div>
              {#if expanded === index}
                <label class="field playlist-place">
                  {t("playlist.field.place")}
                  <select
                    data-place
                    value={index}
                    onchange={({ currentTarget }) => place(index, currentTarget.selectedIndex)}
                  >
                    {#each items as other, at (at)}
                      <option value={at}>{at + 1}. {itemTitle(other, scenarios)}</option>
                    {/each}
                  </select>
                </label>
                <ItemFields
                  {item}
                  use={playlist.use}
                  onchange={(changed) => splice(index, 1, changed)}
                  onbuild={(script) => (building = { index, script })}
                />
              {/if}
            </li>
          {/each}
        </ol>
        <p class="playlist-row">
          <span role="status">{notice}</span>
          {#if removed}
            {const { item, index } = $derived(removed)}
            <button class="button" data-undo onclick={() => restore(index, item)}>
              {t("playlist.undo")}
            </button>
          {/if}
        </p>
      </section>
      <ItemPicker
        use={playlist.use}
        {items}
        {scenarios}
        onadd={add}
        onbuild={() => (building = { index: items.length })}
      />
    </div>
  </div>

  {#if building}
    {const { script } = $derived(building)}
    <LazyComponent
      load={() => import("./ExampleEditor.svelte")}
      isDialog
      {settings}
      {script}
      onkeep={keepExample}
      onclose={() => (building = null)}
    />
  {/if}
{:else}
  <h1>{t("playlist.missing")}</h1>
  <p><a href="#/learn/teach">{t("hub.drafts")}</a></p>
{/if}
