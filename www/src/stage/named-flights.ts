// The messages that a picture draws beside a story's text.
import type { FlightNow } from "../engine/model/picture/picture";
import { messageName } from "./pieces/message";
import { type Subject, usesTerm } from "./subject";

export const namedFlights = (
  flights: readonly FlightNow[],
  subject: Pick<Subject, "terms">,
): FlightNow[] => flights.filter(({ flight }) => usesTerm(subject, messageName(flight)));
