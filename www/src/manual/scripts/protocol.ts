// The scenario scripts about elections, Zab and Paxos.
export default import.meta.glob<string>(
  "./lessons/scenarios/{broadcast,elections,epochs,overview,paxos}/*.txt",
  {
    base: "../../../..",
    query: "?raw",
    import: "default",
    eager: true,
  },
);
