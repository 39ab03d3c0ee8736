<!-- The files that leave the marking page: the marks, the class lists with totals, and the marking. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { download, fileName } from "../../ui/download";
  import Icon from "../../ui/Icon.svelte";
  import type { Ledger } from "./class-ledger";
  import { type ClassList, classListsOf, formatClassList } from "./class-list-csv";
  import { CSV_TYPE, saveCsv } from "../../ui/csv-encoding";
  import { reportOf } from "./marks-csv";
  import { placeOf } from "./row-statuses";
  import type { Result } from "./student-results";

  type Props = {
    title: string;
    results: readonly Result[];
    ledger: Ledger;
    disabled: boolean;
    onsave: () => void;
  };
  let { title, results, ledger, disabled, onsave }: Props = $props();

  const lists = $derived(classListsOf(ledger, results));

  function labelOf({ file, rows: [first] }: ClassList): string {
    if (lists.length === 1 || !first) return t("mark.list");
    return t("mark.list.named", { name: file || placeOf(first) });
  }

  function saveList(list: ClassList): void {
    const name = fileName(list.file.replace(/\.\w+$/, "") || title, "totals.csv");
    download(name, formatClassList(list, results, title), CSV_TYPE);
  }
</script>

<div class="playlist-row marking-downloads">
  <button
    class="button primary"
    {disabled}
    onclick={() => saveCsv(fileName(title, "marks.csv"), reportOf(results))}
  >
    <Icon name="download" size={16} />{t("mark.download")}
  </button>
  {#each lists as list, index (index)}
    <button class="button" {disabled} onclick={() => saveList(list)}>{labelOf(list)}</button>
  {/each}
  <button class="button" {disabled} onclick={onsave}>{t("mark.file.save")}</button>
</div>
<p class="muted">
  {t(lists.length > 0 ? "mark.list.about" : "mark.list.none")}
  {t("mark.file.about")}
</p>
