// The scenario scripts about faults and known bugs.
export default import.meta.glob<string>("./lessons/{av,bg,fa}-*/script*.txt", {
  base: "../../../..",
  query: "?raw",
  import: "default",
  eager: true,
});
