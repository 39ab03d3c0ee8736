<!-- Loads a component on demand, and passes the other props to it. -->
<script lang="ts" generics="Props extends Record<string, unknown>">
  import type { Component } from "svelte";

  import Lazy from "./Lazy.svelte";

  type Loader = {
    load: () => Promise<{ default: Component<Props> }>;
    /** Shows a failure in a dialog too, which calls the `onclose` of the component. */
    isDialog?: boolean;
    /** See `Lazy`. */
    isFirstView?: boolean;
  };
  /** A component without props has an index signature, which would forbid `load`. */
  type Named = { [Key in keyof Props as string extends Key ? never : Key]: Props[Key] };
  let { load, isDialog = false, isFirstView = false, ...rest }: Loader & NoInfer<Named> = $props();

  const passed = $derived(rest as unknown as Props & { onclose?: () => void });
</script>

<Lazy {load} {isFirstView} onclose={isDialog ? passed.onclose : undefined}>
  {#snippet children({ default: Loaded })}<Loaded {...passed} />{/snippet}
</Lazy>
