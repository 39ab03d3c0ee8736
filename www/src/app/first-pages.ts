// The lab and the front door have scripts of their own, because a lesson needs neither.

/**
 * Keeps the promise of a successful import. A page that is mounted with it appears before the next
 * paint, whereas a repeated `import` may take longer.
 */
function kept<Module>(load: () => Promise<Module>): () => Promise<Module> {
  let loading: Promise<Module> | undefined;
  return () =>
    (loading ??= load().catch((error: unknown) => {
      loading = undefined;
      throw error;
    }));
}

export const loadLabPage = kept(() => import("./LabPage.svelte"));
export const loadFrontDoor = kept(() => import("./door/FrontDoor.svelte"));
