// Draws a text's `@focus` on the stage: a halo behind each host, a band along each link, and
// brackets around each entry, value and part.
import { brackets, halo } from "../dimming";
import type { Focus, FocusPart } from "../focus";
import type { Box, Mark } from "../pieces/marks";
import { grown } from "./geometry";
import { topicBoxes } from "./hit-test";
import { trackBetween, trackPath } from "./link-routes";
import type { Item, Scene } from "./scene-items";

/** The tooltip topics of the marks that make up each part. */
const TOPICS: Record<FocusPart, readonly string[]> = {
  epochs: ["epoch", "accepted-epoch"],
  rounds: ["round"],
  votes: ["vote"],
  logs: ["log"],
  tally: ["seats", "tally", "majority", "partition", "status"],
  timer: ["ring"],
  calls: ["call", "claim", "expired"],
};

/** `path` is the znode whose value the servers show. */
export function withFocus(scene: Scene, focus: Focus | undefined, path: string | null): Scene {
  if (!focus) return scene;
  const { spots, frames } = focusMarks(scene, focus, path);
  return {
    ...scene,
    spots: [...scene.spots, ...spots],
    // The marks of a violation lie on top.
    highlights: [...frames, ...scene.highlights],
  };
}

/** `spots` lie under the pieces, and `frames` over them. What the scene lacks has no mark. */
export function focusMarks(
  scene: Scene,
  focus: Focus,
  path: string | null,
): { spots: Mark[]; frames: Mark[] } {
  const named = scene.hosts.filter(({ key }) => focus.hosts.includes(key));
  const halos = named.map(({ box, origin }): Mark => ({
    ...halo(box.width / 2 + 4),
    dx: origin.x,
    dy: origin.y,
  }));

  const width = scene.layout.shape === "ring" ? 24 : 14;
  const bands = focus.links
    .flatMap(([from, to]) => trackBetween(scene.layout, from, to) ?? [])
    .map((track) => ({ d: trackPath(track), stroke: "glow", width }));

  const frames = topicTests(focus, path).flatMap((isWanted) => {
    // Named hosts narrow a part down to themselves, if they have it.
    const own = boxesOf(named, isWanted);
    const boxes = own.length > 0 ? own : boxesOf([...scene.hosts, ...scene.notes], isWanted);
    return boxes.map((box) => brackets(grown(box, 2.5)));
  });
  return { spots: [...bands, ...halos], frames };
}

type TopicTest = (topic: string) => boolean;

function topicTests({ zxids, paths, parts }: Focus, path: string | null): TopicTest[] {
  const isValue: TopicTest = (topic) => topic === "value";
  return [
    ...zxids.map((zxid) => (topic: string) => topic.startsWith(`tile ${zxid} `)),
    ...parts.map((part) => (topic: string) => TOPICS[part].includes(topic)),
    ...(path !== null && paths.includes(path) ? [isValue] : []),
  ];
}

function boxesOf(items: readonly Item[], isWanted: TopicTest): Box[] {
  return items
    .flatMap(({ marks, origin }) => topicBoxes(marks, origin))
    .filter(({ topic }) => isWanted(topic))
    .map(({ box }) => box);
}
