<!-- A button that chooses one file. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "./Icon.svelte";

  let { primary = false, onfile }: { primary?: boolean; onfile: (file: File) => void } = $props();

  let input: HTMLInputElement;

  function onchange(): void {
    const file = input.files?.[0];
    // Allows choosing the same file again.
    input.value = "";
    if (file) onfile(file);
  }
</script>

<button class={["button", { primary }]} onclick={() => input.click()}>
  <Icon name="open" />{t("open.file")}
</button>
<input bind:this={input} type="file" name="file" hidden {onchange} />
