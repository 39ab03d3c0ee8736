export * from "../ui/settings.svelte";
