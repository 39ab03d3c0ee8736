<!-- Links to lessons, drills and challenges, with a tick on those that are done. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import { describe, doneItems, isDoneInShort, type Item } from "../outline/course-order";
  import "./course.css";

  /** `current` is highlighted. With `detailed`, each title has its description below it. */
  type Props = { items: readonly Item[]; current?: Item | undefined; detailed?: boolean };
  let { items, current, detailed = false }: Props = $props();

  const ICONS = { lesson: "book", drill: "dice", challenge: "flag" } as const;

  const done = $derived(doneItems());
</script>

<ol class="plain-list">
  {#each items as item (item.id)}
    {const { title, about, address } = $derived(describe(item))}
    {const isDone = $derived(done.includes(item))}
    {const isHalfDone = $derived(isDoneInShort(item))}
    <li>
      <a
        class="course-item"
        href={address}
        title={detailed ? undefined : about}
        data-course-item={item.id}
        aria-current={item === current ? "step" : undefined}
      >
        <span class={["course-mark", { done: isDone, half: isHalfDone }]}>
          {#if isDone}
            <Icon name="check" size={14} /><span class="visually-hidden">
              {t("lesson.finished")}
            </span>
          {:else}
            <Icon name={ICONS[item.kind]} size={14} />
          {/if}
        </span>
        <span class="name">
          {title}{#if detailed}<small class="muted">{about}</small>{/if}
        </span>
        {#if item.kind !== "lesson"}<span class="kind muted">{t(`kind.${item.kind}`)}</span>{/if}
        {#if isHalfDone}<span class="short muted">{t("course.shortDone")}</span>{/if}
      </a>
    </li>
  {/each}
</ol>

<style>
  ol {
    columns: 21rem 2;
    column-gap: 1.25rem;
  }
  li {
    break-inside: avoid;
  }
  .name {
    flex: 1;
  }
  small {
    display: block;
    font-size: var(--t-13);
    font-weight: 400;
  }
  .kind {
    padding: 0.125rem 0.5rem;
    border-radius: 1rem;
    background: var(--groove);
    font-size: var(--t-12);
    font-weight: 650;
  }
  .short {
    font-size: var(--t-12);
    font-weight: 400;
    white-space: nowrap;
  }
  .half {
    border: 2.5px solid var(--ok);
  }
</style>
