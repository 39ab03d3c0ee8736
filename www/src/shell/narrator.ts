export { tellIn } from "../i18n/tell";
export { readingMs } from "../i18n/reading";
export { default as Narration } from "../ui/Caption.svelte";
