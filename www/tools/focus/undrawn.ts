// Finds the arguments of a `@focus` that its screen does not draw.
import { hostNamed } from "../../src/course/lesson/introduced-parts";
import { sidOf } from "../../src/engine/model/hosts";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { Host } from "../../src/engine/types";
import { formatZxid } from "../../src/i18n/format";
import { focusMarks } from "../../src/stage/ensemble/focus-marks";
import { buildScene } from "../../src/stage/ensemble/scene";
import type { SceneOptions } from "../../src/stage/ensemble/scene-items";
import { type Focus, resolveFocus } from "../../src/stage/focus";
import { NO_SUBJECT } from "../../src/stage/subject";
import { needsOf } from "../../src/stage/znodes/needs";
import type { StageView } from "../../src/ui/views";

/** A screen of a lesson or a story, at rest. */
export type Screen = {
  name: string;
  /** The arguments of its `@focus`. */
  focus: readonly string[];
  /** Null if the screen has no picture of the run. */
  view: StageView | null;
  picture: Picture;
  /** How the Servers view draws the picture. */
  options: Omit<SceneOptions, "width" | "height" | "corners" | "present">;
  /** True if the clients' calls are listed beside the view. */
  listsCalls: boolean;
};

/** The stage of a laptop. A phone leaves out some notes. */
const STAGE = { width: 1000, height: 440, corners: [0, 0], present: false } as const;

export function undrawnFocus(screen: Screen): string[] {
  return screen.focus.filter((word) => {
    const focus = resolveFocus([word], (name) => hostNamed(name, screen.picture));
    return !isDrawn(focus, screen);
  });
}

/** `focus` has one item at most. */
function isDrawn(focus: Focus, screen: Screen): boolean {
  const { view, picture, options, listsCalls } = screen;
  const isServer = (host: Host): boolean => sidOf(host) !== null;
  if (view !== null && listsCalls && focus.hosts.some((host) => !isServer(host))) return true;

  switch (view) {
    case "servers": {
      const scene = buildScene(picture, { ...options, ...STAGE });
      const marks = scene && focusMarks(scene, focus, options.path);
      return marks !== null && marks.spots.length + marks.frames.length > 0;
    }
    case "logs":
    case "quorum":
      return focus.hosts.some(isServer) || focus.zxids.some((zxid) => isLogged(zxid, picture));
    case "data":
      return isInTree(focus, picture);
    case "diagram":
      return focus.hosts.length > 0;
    case null:
      return false;
  }
}

function isLogged(zxid: string, { servers }: Picture): boolean {
  return servers.some(({ log }) => log.some((entry) => formatZxid(entry.zxid) === zxid));
}

/** The Data view draws a client only beside a znode that it owns or watches. */
function isInTree({ hosts, paths }: Focus, { data, servers, clients }: Picture): boolean {
  const trees = [data.committed, ...servers.map(({ sid }) => data.on(sid))];
  return trees.some((tree) => {
    const subject = { ...NO_SUBJECT, hosts: new Set(hosts) };
    const { required } = needsOf(subject, { tree, clients, servers }, new Set());
    return required.length > 0 || paths.some((path) => tree.get(path));
  });
}
