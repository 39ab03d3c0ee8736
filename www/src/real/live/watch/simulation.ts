// Free play with the shape of a watched ensemble. The simulator numbers its servers from 1.
import { freePlayScript } from "../../../engine/model/setups/free-play";
import type { Member, Timeouts, Watched } from "./watched-types";

type Seat = Pick<Member, "observer" | "group" | "weight"> & { leads: boolean };

/** The members, or else the watched servers, in the order of their ids. */
export function seatsOf({ members, servers, leader }: Watched): Seat[] {
  const leaderId = servers.find(({ address }) => address === leader)?.id;
  if (members) return members.map((member) => ({ ...member, leads: member.id === leaderId }));
  return servers.map(({ observer, address }) => {
    return { observer, group: null, weight: null, leads: address === leader };
  });
}

export function simulationScript(watched: Watched): string {
  const seats = seatsOf(watched);
  const settings = [...seats.flatMap(seatSettings), ...timeoutSettings(watched.timeouts)];
  return freePlayScript({ servers: seats.length, clients: 1 }, settings);
}

function seatSettings({ observer, group, weight, leads }: Seat, index: number): string[] {
  const sid = index + 1;
  const settings = [];
  if (observer) settings.push(`given observers ${sid}`);
  if (group !== null) settings.push(`given group ${sid}: ${group}`);
  if (weight !== null) settings.push(`given weight ${sid}: ${weight}`);
  // The first election then has the same winner.
  if (leads) settings.push(`given current-epoch ${sid}: 1`);
  return settings;
}

function timeoutSettings(timeouts: Timeouts | null): string[] {
  if (!timeouts) return [];
  const { tickMs, initLimit, syncLimit, minSessionTimeoutMs, maxSessionTimeoutMs } = timeouts;
  const settings = [
    `given tick ${tickMs}ms`,
    `given min-session-timeout ${minSessionTimeoutMs}ms`,
    `given max-session-timeout ${maxSessionTimeoutMs}ms`,
  ];
  if (initLimit !== null) settings.push(`given init-limit ${initLimit}`);
  if (syncLimit !== null) settings.push(`given sync-limit ${syncLimit}`);
  return settings;
}
