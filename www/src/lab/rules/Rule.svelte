<!--
  "The rule that ran": listings, with the lines of the last step that ran them and its values.
  Event handlers that did not run are omitted.

  Props:
  - `lab`: the run. The highlight depends only on its position, so stepping back restores it.
  - `names`: the listings to show, such as `["sync"]` or `["vote", "compare"]`. See `ListingName`
    and `isListingName` in listings.ts. Without it, the listings follow the run.
  - `server`: the id of the only server to follow.
  - `since`: highlights only what ran after this position.
  - `folded`: shows only the highlighted lines, for a very small space.
  - `notes`: whether to add the notes on differences from ZooKeeper.

  The component has no frame, inherits its font size and loads its own messages. Import it lazily.
  It shows what has already happened, so hide it while that would answer a question.
-->
<script lang="ts">
  import { bugSentence } from "../../i18n/bugs";
  import type { LabView } from "../../engine/model/api";
  import { serverHost } from "../../engine/model/hosts";
  import { t } from "../../i18n/t.svelte";
  import Lines from "./Lines.svelte";
  import type { ListingName } from "./listings";
  import type { Row } from "./rows";
  import Sources from "./Sources.svelte";
  import { ruleView } from "./rule-at-step";

  type Props = {
    lab: Pick<LabView, "frameAt" | "stepPicture" | "bugs">;
    names?: readonly ListingName[] | undefined;
    server?: number | undefined;
    since?: number | undefined;
    folded?: boolean;
    notes?: boolean;
  };
  let { lab, names, server, since, folded = false, notes = false }: Props = $props();

  const shown = $derived(lab.stepPicture);
  const host = $derived(server === undefined ? undefined : serverHost(server));
  const view = $derived(shown && ruleView(lab, shown, lab.bugs, names, host, since));
  const listings = $derived(view?.listings ?? []);
  /** The last listing that ran, or else the first. A later one is called by an earlier one. */
  const innermost = $derived(
    listings.findLast(({ rows }) => rows.some(({ current }) => current)) ?? listings[0],
  );

  function visible(rows: Row[]): Row[] {
    if (folded) return rows.filter(({ current }) => current);
    const running = rows.filter(({ mark }) => mark).map(({ handler }) => handler);
    return running.length > 0 ? rows.filter(({ handler }) => running.includes(handler)) : rows;
  }
</script>

{#each listings as { name, rows, status, bugs } (name)}
  <div
    data-listing={name}
    data-status={status}
    data-innermost={name === innermost?.name || undefined}
  >
    <p>
      <b>{t(`rules.title.${name}`)}</b>
      <span class="muted">{t(`rules.status.${status}`, { server: view?.server ?? "" })}</span>
    </p>
    <Lines rows={visible(rows)} {notes} />
    {#if !folded}
      {#each bugs as bug (bug)}
        <p class="text-danger"><b>{bug}</b> {bugSentence(bug)}</p>
      {/each}
      <Sources {name} />
    {/if}
  </div>
{/each}
