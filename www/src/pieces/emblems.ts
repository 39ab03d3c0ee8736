// The piece that stands for each chapter of the course.
import { ballot } from "./ballot";
import { claim } from "./claim";
import { client } from "./client";
import { server } from "./server";
import { token } from "./token";

export const EMBLEMS = {
  basics: server({ sid: 3, role: "Leading", r: 20 }),
  elections: ballot(3),
  recovery: token({ family: "sync", letters: "DF", lettersInside: true }),
  clients: client({ name: "C1" }),
  recipes: { marks: claim(true), box: { x: -16, y: -16, width: 32, height: 32 } },
  theory: token({ family: "paxos1", letters: "1a", lettersInside: true }),
};
