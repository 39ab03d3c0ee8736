// `narrate` with the page's own words: what components call.
import type { Narration as Told } from "../core/types";
import { called } from "../model/hosts";
import type { Picture } from "../model/picture";
import { messagesOf } from "../model/record";
import type { Args } from "./format";
import { type Context, type Narration, narrateAll } from "./narrate";
import { isKey, t } from "./t.svelte";

const words = {
  t: (key: string, args: Args) => isKey(key) ? t(key, args) : key,
  has: isKey,
};

/** What is told of a step, in the language of the moment. The bundle `narration` must be loaded. */
export function tell(told: readonly Told[], context: Context = {}): Narration {
  return narrateAll(told, words, context);
}

/** The same, with clients by their names and messages by what they are. */
export function tellIn(picture: Picture, told: readonly Told[]): Narration {
  const { clients, servers } = picture;
  const name = (host: string) => {
    const client = clients.find((one) => one.host === host);
    return client ? client.name.toUpperCase() : called(host, servers);
  };
  const message = (id: string) =>
    messagesOf(told).find((flight) => flight.id === id) ?? picture.flights.find(({ flight }) => flight.id === id)?.flight;
  return tell(told, { name, message });
}
