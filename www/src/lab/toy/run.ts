// The run behind the front door: three servers, one client and one znode that holds a color.
import { COLOR_PATH } from "../../engine/model/picture/value-colors";
import { SCRIPT_HEADER } from "../../engine/model/setups/presets";

export const SERVERS = [1, 2, 3];

/**
 * The run opens at the end of this script, where a write begins. The latency makes each hop take
 * about 600 ms of playback, and S2 lags, which shows that a quorum is enough.
 */
export const DOOR_SCRIPT = `${SCRIPT_HEADER}
given servers 3
given delay 100ms
given fsync-time 5ms
start all
run for 2500ms
c1: connect 3,1,2
run for 1s
c1: create ${COLOR_PATH} "cyan"
run for 1s
delay 3->2 260ms
c1: set ${COLOR_PATH} "pink"
`;

/** Returns the server that a line across these links cuts off: the common one, or not the leader. */
export function cutOffBy(
  links: readonly (readonly [number, number])[],
  leader: number | null,
): number | undefined {
  const [first, second] = links;
  if (second) return first?.find((sid) => second.includes(sid));
  return first?.find((sid) => sid !== leader);
}
