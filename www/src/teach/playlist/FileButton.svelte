<!-- Chooses files. Files that are dropped anywhere on the page count as chosen, except a recording. -->
<script lang="ts">
  import { unwrapSavedPage } from "../../engine/model/storage/saved-page";
  import { isRecordingDrop } from "../../ui/file-drop.svelte";
  import Icon from "../../ui/Icon.svelte";

  type Props = {
    label: string;
    /** Adds a button that chooses all files of a folder. */
    folderLabel?: string;
    multiple?: boolean;
    onfiles: (files: File[]) => void;
  };
  let { label, folderLabel, multiple = false, onfiles }: Props = $props();

  let input: HTMLInputElement;

  async function choose(files: File[]): Promise<void> {
    onfiles(await Promise.all(files.map(unwrapSavedPage)));
  }

  function open(isFolder: boolean): void {
    input.webkitdirectory = isFolder;
    input.click();
  }

  function onchange(): void {
    const files = [...(input.files ?? [])];
    input.value = "";
    if (files.length > 0) void choose(files);
  }

  function ondragover(event: DragEvent): void {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  }

  function ondrop(event: DragEvent): void {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0 || isRecordingDrop(files)) return;
    event.preventDefault();
    void choose(files);
  }
</script>

<svelte:window {ondragover} {ondrop} />

<input bind:this={input} type="file" hidden {multiple} {onchange} />
<button type="button" class="button" onclick={() => open(false)}>
  <Icon name="open" size={16} />{label}
</button>
{#if folderLabel}
  <button type="button" class="button" onclick={() => open(true)}>
    {folderLabel}
  </button>
{/if}
