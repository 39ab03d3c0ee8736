<!-- The format and the picture of a slide in the editor, and its preview. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { embedImage, IMAGE_FILE_MAX } from "../slides/shrink-image";
  import Slide from "../slides/Slide.svelte";
  import type { Item } from "../playlist/playlist-format";

  let { item, set }: { item: Item & { title: string }; set: (changes: object) => void } = $props();

  const ALT_MAX = 300;

  let input: HTMLInputElement;
  let isRefused = $state(false);

  async function addImage(): Promise<void> {
    const [file] = input.files ?? [];
    input.value = "";
    if (!file) return;
    const image = await embedImage(file);
    isRefused = image === null;
    if (image) set({ image });
  }
</script>

<label class="checkbox">
  <input
    type="checkbox"
    checked={item.markdown === true}
    onchange={({ currentTarget }) => set({ markdown: currentTarget.checked || undefined })}
  />
  {t("playlist.field.markdown")}
</label>
<div class="playlist-row playlist-form">
  <input
    bind:this={input}
    type="file"
    accept="image/png,image/jpeg,image/webp,image/gif"
    hidden
    onchange={addImage}
  />
  {#if item.image}
    <label class="field playlist-grow">
      {t("playlist.image.alt")}
      <input
        dir="auto"
        maxlength={ALT_MAX}
        value={item.alt ?? ""}
        oninput={({ currentTarget }) => set({ alt: currentTarget.value || undefined })}
      />
    </label>
  {/if}
  <button
    class="button"
    onclick={() => (item.image ? set({ image: undefined, alt: undefined }) : input.click())}
  >
    {t(item.image ? "playlist.image.remove" : "playlist.image.add")}
  </button>
</div>
{#if isRefused}
  <p class="text-danger" role="alert">
    {t("playlist.image.invalid", { max: IMAGE_FILE_MAX / 2 ** 20 })}
  </p>
{/if}
{#if item.text || item.image}
  <div class="playlist-preview" role="group" aria-label={t("playlist.field.preview")}>
    <Slide slide={item} />
  </div>
{/if}
