<!-- Loads a module and the messages on demand, and renders `children` with the module. A failed load shows an error with a retry. -->
<script lang="ts" generics="Module">
  import { onMount, type Snippet } from "svelte";

  import Dialog from "./Dialog.svelte";
  import LoadError from "./LoadError.svelte";
  import { loadMessages, t } from "../i18n/t.svelte";

  type Props = {
    /** Called on mount, and again for each retry. */
    load: () => Promise<Module>;
    children: Snippet<[Module]>;
    /** For content that is a dialog: shows the error in a dialog too, and is called when that closes. */
    onclose?: (() => void) | undefined;
    /** For a page that uses only the messages of the first view, and need not wait for the others. */
    isFirstView?: boolean;
  };
  let { load, children, onclose, isFirstView = false }: Props = $props();

  let loaded = $state.raw<{ module: Module } | null>(null);
  let failed = $state(false);

  async function attempt(): Promise<void> {
    const [module] = await Promise.all([load(), isFirstView ? undefined : loadMessages()]);
    loaded = { module };
  }

  export const isLoading = (): boolean => !loaded && !failed;

  onMount(() => {
    attempt().catch((error: unknown) => {
      console.warn(error);
      failed = true;
    });
  });
</script>

{#if loaded}
  {@render children(loaded.module)}
{:else if failed && onclose}
  <Dialog title={t("lazy.title")} {onclose}><LoadError retry={attempt} /></Dialog>
{:else if failed}
  <LoadError retry={attempt} />
{/if}
