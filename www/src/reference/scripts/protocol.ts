// The scenario scripts about elections, Zab and Paxos.
export default import.meta.glob<string>("./lessons/{el,pk,px,sy,zb}-*/script*.txt", {
  base: "../../../..",
  query: "?raw",
  import: "default",
  eager: true,
});
