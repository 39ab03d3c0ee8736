<!-- The versions that share a table. The teacher can separate one, or join another table. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { playlistTitle } from "../playlist/items";
  import { type Assignment, markTogether, type Version } from "./assignments";

  type Props = { assignment: Assignment; assignments: readonly Assignment[] };
  let { assignment, assignments }: Props = $props();

  const above = $derived(assignments.slice(0, assignments.indexOf(assignment)));

  function separate(version: Version): void {
    const others = assignment.filter((other) => other !== version);
    markTogether([version]);
    markTogether(others);
  }
</script>

{#if assignment.length > 1}
  <details>
    <summary>{t("mark.versions", { count: assignment.length })}</summary>
    <ul class="plain-list playlist-list">
      {#each assignment as version (version.id)}
        {const { playlist, students } = $derived(version)}
        <li class="playlist-row">
          <span class="playlist-grow">
            <bdi>{playlistTitle(playlist)}</bdi><br />
            <span class="muted">
              {t("playlist.count", { count: playlist.items.length })} ·
              {t("mark.versions.students", {
                count: students.size,
                student: [...students][0] ?? "",
              })}
            </span>
          </span>
          <button class="button" onclick={() => separate(version)}>{t("mark.separate")}</button>
        </li>
      {/each}
    </ul>
  </details>
{/if}
{#each above as other (other[0].id)}
  <p class="playlist-row">
    {t("mark.join.about", { title: playlistTitle(other[0].playlist) })}
    <button class="button" onclick={() => markTogether([...other, ...assignment])}>
      {t("mark.join")}
    </button>
  </p>
{/each}
