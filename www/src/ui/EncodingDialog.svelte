<!-- Shows the same lines in each encoding, so that the user can choose the readable one. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Dialog from "./Dialog.svelte";
  import { sampleOf } from "./encoding-sample";

  type Props = {
    name: string;
    encodings: readonly string[];
    read: (encoding: string) => string;
    onchoose: (encoding: string | null) => void;
  };
  let { name, encodings, read, onchoose }: Props = $props();

  const samples = $derived(
    encodings
      .map((encoding) => ({ encoding, sample: sampleOf(read(encoding)) }))
      .filter(({ sample }) => !sample.includes("\ufffd")),
  );
</script>

<Dialog title={t("encoding.title")} onclose={() => onchoose(null)}>
  <p>{t("encoding.about", { name })}</p>
  {#each samples as { encoding, sample } (encoding)}
    <button class="button" onclick={() => onchoose(encoding)}>
      <span>{sample}</span>
      <small class="muted">{encoding}</small>
    </button>
  {/each}
</Dialog>

<style>
  p {
    overflow-wrap: anywhere;
  }

  button {
    display: flex;
    justify-content: space-between;
    width: 100%;
    margin-top: 0.625rem;
    padding-block: 0.5rem;
    text-align: start;
  }

  span {
    overflow: hidden;
    line-height: 1.4;
    text-overflow: ellipsis;
    white-space: pre;
  }
</style>
