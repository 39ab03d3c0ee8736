// The scripts about what clients see and do.
export default import.meta.glob<string>("./lessons/{dm,rc,se,wa}-*/script*.txt", {
  base: "../../../..", query: "?raw", import: "default", eager: true,
});
