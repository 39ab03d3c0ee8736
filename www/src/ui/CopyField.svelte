<!-- A read-only text with a button that copies it. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";

  type Props = {
    label: string;
    value: string;
    action: string;
    primary?: boolean;
    oncopy?: () => void;
  };
  let { label, value, action, primary = false, oncopy }: Props = $props();

  let input = $state<HTMLInputElement>();
  let copiedValue = $state<string | null>(null);

  async function copy(): Promise<void> {
    const text = value;
    try {
      await navigator.clipboard.writeText(text);
      copiedValue = text;
      oncopy?.();
    } catch {
      // The clipboard needs a secure context. The user can still copy the selected text.
      input?.select();
    }
  }
</script>

<div class="row">
  <label class="field">
    {label}
    <input bind:this={input} readonly {value} {oncopy} onfocus={() => input?.select()} />
  </label>
  <span role="status">{copiedValue === value ? t("share.copied") : ""}</span>
  <button class={["button", { primary }]} disabled={!value} onclick={copy}>{action}</button>
</div>

<style>
  .row {
    position: relative;
    display: flex;
    align-items: end;
    gap: 0.5rem;
  }

  .field {
    flex: 1;
  }

  input {
    text-overflow: ellipsis;
  }

  span {
    position: absolute;
    top: 0;
    right: 0;
    color: var(--ok);
    font-size: var(--t-13);
    font-weight: 600;
  }
</style>
