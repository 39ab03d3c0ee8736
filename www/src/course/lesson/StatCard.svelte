<!-- A znode's Stat and ACL, with the fields that a step is about highlighted. -->
<script lang="ts">
  import { TreeSource } from "../../stage/znodes/tree-source.svelte";
  import { statFields, statName } from "../../stage/znodes/stat";
  import { formatZxid } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabView } from "../../engine/model/api";
  import { viewport } from "../../ui/breakpoints.svelte";

  let { lab, path, fields }: { lab: LabView; path: string; fields: readonly string[] } = $props();

  const source = $derived(new TreeSource(lab));
  const znode = $derived(source.tree.get(path));
  const marked = $derived(fields.map(statName));
  const rows = $derived.by(() => {
    if (!znode) return [];
    const acl = znode.acl.map(({ id, perms }) => `${id}: ${perms}`).join("\n");
    const all = [...statFields(znode), { name: "ACL", value: acl }];
    // A phone has room only for the subject.
    return all.filter(({ name }) => !viewport.phone || !marked.length || marked.includes(name));
  });
</script>

<section class="boxed" data-stat aria-label={t("lesson.stat", { path })}>
  <h3>{t("lesson.stat", { path })}</h3>
  {#if znode}
    <dl class="mono muted">
      {#each rows as row (row.name)}
        <div class={{ marked: marked.includes(row.name) }}>
          <dt>{row.name}</dt>
          <dd>{row.value}{#if "zxid" in row}&nbsp;({formatZxid(row.zxid)}){/if}</dd>
        </div>
      {/each}
    </dl>
  {:else}
    <p class="muted">{t("stage.read.absent")}</p>
  {/if}
</section>

<style>
  section {
    padding: 0.625rem 0.375rem;
  }

  h3,
  p,
  div {
    padding: 0.0625rem 0.5rem;
  }

  dl {
    margin-top: 0.25rem;
    font-size: var(--t-13);
  }

  div {
    display: flex;
    justify-content: space-between;
    gap: 1rem;
    border-radius: var(--r-s);
  }

  dd {
    text-align: end;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }

  .marked {
    background: var(--spot);
    color: var(--text);
    font-weight: 700;
  }
</style>
