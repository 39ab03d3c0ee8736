<!-- The option to withhold an assignment's results, and the key that shows them. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { download, fileName } from "../../ui/download";
  import { lastSent } from "./last-sent";
  import type { Playlist } from "./playlist-format";
  import { createKey, isReleasedDigest, storedKey } from "./withheld-results-key";

  type Props = { playlist: Playlist; onchange: (changes: Pick<Playlist, "withheld">) => void };
  let { playlist, onchange }: Props = $props();

  const { withheld, title, items } = $derived(playlist);
  const key = $derived(withheld && storedKey("teacher", withheld));
  /** The digest of the key that students were sent, unless it is unsafe or lost. */
  const sentKey = $derived.by(() => {
    const digest = lastSent(playlist)?.withheld;
    return digest && !isReleasedDigest(digest) && storedKey("teacher", digest) ? digest : undefined;
  });

  function saveKey(key: string): void {
    const text = `${title}\n${t("assignment.key")} ${key}\n`;
    download(fileName(title, "results-key.txt"), text, "text/plain");
  }
</script>

<div>
  <label class="checkbox">
    <input
      type="checkbox"
      checked={withheld !== undefined}
      onchange={({ currentTarget }) =>
        onchange({ withheld: currentTarget.checked ? (sentKey ?? createKey()) : undefined })
      }
    />
    {t("assignment.withhold")}
  </label>
  {#if withheld}
    {#if key}
      <p class="playlist-row">
        <span role="status">{t("assignment.key")} <b class="mono" data-key>{key}</b></span>
        <button class="button" onclick={() => saveKey(key)}>{t("assignment.key.save")}</button>
        {#if sentKey}
          {const isSent = $derived(withheld === sentKey)}
          <button
            class="button"
            onclick={() => onchange({ withheld: isSent ? createKey() : sentKey })}
          >
            {t(isSent ? "assignment.key.new" : "assignment.key.earlier")}
          </button>
        {/if}
      </p>
    {/if}
    <p class="muted playlist-hint">
      {t(key ? "assignment.withhold.key" : "assignment.withhold.noKey")}
      {#if items.some(({ is }) => is === "lesson")}{t("assignment.withhold.lessons")}{/if}
      {#if isReleasedDigest(withheld)}{t("assignment.withhold.released")}{/if}
    </p>
  {/if}
</div>
