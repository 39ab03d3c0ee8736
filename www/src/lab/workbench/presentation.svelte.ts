/** Enlarges the page while `isPresenting`. Call it while a component initializes. */
export function followPresentation(isPresenting: () => boolean): void {
  $effect(() => {
    if (!isPresenting()) return;
    const { dataset } = document.documentElement;
    dataset["present"] = "";
    return () => delete dataset["present"];
  });
}
