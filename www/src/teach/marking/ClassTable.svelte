<!-- A sortable table of a class. The first column names the row. -->
<script lang="ts">
  import { currentLanguage } from "../../i18n/t.svelte";
  import Icon from "../../ui/Icon.svelte";
  import type { Cell } from "../../ui/csv-encoding";

  type Props = {
    label: string;
    head: readonly string[];
    /** A line below each column's name. */
    notes?: readonly string[];
    /** `value` is sorted, and `text` replaces it on the page. `tone` is a class. */
    rows: readonly (readonly {
      value: Cell;
      text?: string;
      note?: string;
      tone?: string | undefined;
      /** A button after the value. `name` is its accessible name, which begins with its `label`. */
      action?: { label: string; name: string; onclick: () => void };
    }[])[];
    /** Keeps the order of the rows until the user sorts them. */
    presorted?: boolean;
  };
  let { label, head, notes = [], rows, presorted = false }: Props = $props();

  let order = $derived({ column: 0, sign: presorted ? 0 : 1 });

  const collator = $derived(new Intl.Collator(currentLanguage(), { numeric: true }));
  const sorted = $derived(
    [...rows].sort((one, other) => {
      const [a, b] = [one, other].map((row) => row[order.column]?.value ?? -1);
      const isNumeric = typeof a === "number" && typeof b === "number";
      return order.sign * (isNumeric ? a - b : collator.compare(String(a), String(b)));
    }),
  );

  function sortDirection(sign: number): "ascending" | "descending" | undefined {
    if (sign === 0) return undefined;
    return sign > 0 ? "ascending" : "descending";
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be focusable) -->
<div class="playlist-table" tabindex="0" role="group" aria-label={label}>
  <table>
    <thead>
      <tr>
        {#each head as name, column (column)}
          {const sign = $derived(column === order.column ? order.sign : 0)}
          <th scope="col" aria-sort={sortDirection(sign)}>
            <button class="button quiet" onclick={() => (order = { column, sign: -sign || 1 })}>
              {name}{#if sign !== 0}<Icon name={sign > 0 ? "up" : "down"} size={14} />{/if}
            </button>
            {#if notes[column]}<small class="muted">{notes[column]}</small>{/if}
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each sorted as row, index (index)}
        <tr>
          {#each row as { value, text, note, tone, action }, column (column)}
            <svelte:element
              this={column === 0 ? "th" : "td"}
              scope={column === 0 ? "row" : undefined}
            >
              <bdi class={tone}>{text ?? value ?? "–"}</bdi>{#if action}
                <button
                  class="button quiet marking-edit"
                  aria-label={action.name}
                  onclick={action.onclick}
                >
                  {action.label}
                </button>
              {/if}{#if note}
                <small class="muted" dir="auto">
                  {note}
                </small>
              {/if}
            </svelte:element>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
