// The emblem of each chapter of the course.
import { flag } from "./chip";
import { client } from "./client";
import { serverPiece } from "./server";
import { token } from "./token";

export const EMBLEMS = {
  basics: serverPiece({ id: 3, look: "Leading", size: 44 }),
  elections: serverPiece({ id: 3, look: "Looking", size: 44 }),
  recovery: token({ family: "sync", letters: "DF" }),
  clients: client({ name: "C1" }),
  recipes: flag("", "ok", "lock"),
  theory: token({ family: "paxos1", letters: "1a" }),
};
