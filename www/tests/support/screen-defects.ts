// Compares the screens of a scenario's text with its run.
import { hostName, serverHost } from "../../src/engine/model/hosts";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { Frame } from "../../src/engine/types";
import { formatZxid } from "../../src/i18n/format";
import { logsTable } from "../../src/stage/logs/align-by-zxid";
import { messageName } from "../../src/stage/pieces/message";
import type { ScreenText } from "../../src/course/stories/scenario-text";
import { subjectsIn } from "../../tools/stories/split-names";
import { termsIn } from "../../tools/stories/terms";
import { stepPictureAt, recordOf } from "./step-pictures";

function hostsIn(picture: Picture, { look }: ScreenText) {
  const clients = look.view === "logs" ? [] : picture.clients.map(({ host }) => host);
  const hosts = [...picture.servers.map(({ sid }) => serverHost(sid)), ...clients];
  return hosts.map((host) => hostName(host, picture));
}

/** Other messages leave a trace in the picture, such as a tile, a tally or the mode of a repair. */
const TRACELESS = [
  "NOTIFICATION",
  "FOLLOWERINFO",
  "LEADERINFO",
  "ACKEPOCH",
  "NEWLEADER",
  "UPTODATE",
];

/** The messages of `@show`, and those without a trace, must be in flight. */
function missingMessages({ en, terms = [] }: ScreenText, { flights }: Picture): string[] {
  const written = termsIn([en.title, ...en.paragraphs].join(" "));
  const inFlight = flights.map(({ flight }) => messageName(flight));
  return terms
    .filter((term) => TRACELESS.includes(term) || !written.includes(term))
    .filter((term) => !inFlight.includes(term));
}

/** Each screen of a story has a later step, with the hosts and log entries that its text names. */
export function screenDefects(
  screens: readonly ScreenText[],
  marks: ReadonlyMap<string, number>,
  frames: readonly Frame[],
): string[] {
  const record = recordOf(frames);
  const positions = screens.map(({ key }) => marks.get(key) ?? 0);
  return screens.flatMap((screen, index) => {
    const position = positions[index] ?? 0;
    if (position <= (positions[index - 1] ?? -1)) return `${screen.key} is not at a later step`;

    const { picture } = stepPictureAt(record, position);
    const { columns, rows } = logsTable(picture);
    const snapshots = rows.flatMap(({ base }) =>
      base && base.kind !== "earlier" ? base.zxid : [],
    );
    const zxids = [...columns, ...snapshots].map((zxid) => zxid && formatZxid(zxid));
    const shown = [...hostsIn(picture, screen), ...zxids];
    // A text may say that a znode does not exist.
    const missing = subjectsIn(screen.en.paragraphs.join(" "))
      .filter(({ is, text }) => (is === "host" || is === "zxid") && !shown.includes(text))
      .map(({ text }) => text);
    return [...missing, ...missingMessages(screen, picture)].map(
      (name) => `${screen.key} names ${name}, which is not shown`,
    );
  });
}
