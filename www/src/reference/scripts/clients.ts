// The scenario scripts about the data model, recipes, sessions and watches.
export default import.meta.glob<string>("./lessons/{dm,rc,se,wa}-*/script*.txt", {
  base: "../../../..",
  query: "?raw",
  import: "default",
  eager: true,
});
