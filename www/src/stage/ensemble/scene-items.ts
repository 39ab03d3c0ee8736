// The parts of a scene.
import type { Host, ServerFrame } from "../../engine/types";
import type { Selection } from "../../engine/model/picture/picture";
import type { Box, Mark, Point } from "../pieces/marks";
import type { Layout } from "./layout";
import type { Link } from "./links";
import type { Partition } from "./partition-boundary";
import type { StagePart } from "./detail-levels";
import type { VoteArrow } from "./vote-arrows";

/** The regions of the sites, their marks for the backdrop, and their names and latencies. */
export type SiteDrawing = { regions: { name: string; box: Box }[]; marks: Mark[]; notes: Item[] };

/** A drawing at `origin`. Its `boxes` are in stage coordinates and overlap no other item. */
export type Item = {
  key: string;
  origin: Point;
  marks: Mark[];
  boxes: Box[];
  /** The outline for pointers and the selection ring. */
  box: Box;
  host?: Host;
  /** The accessible name, unless it follows from `host` or `selects`. */
  name?: string;
  /** Appended to the accessible name of `host`. */
  nameSuffix?: string;
  selects?: NonNullable<Selection>;
};

export type Scene = {
  layout: Layout;
  hidden: readonly StagePart[];
  /** The servers whose state the scene shows. */
  servers: readonly ServerFrame[];
  hosts: Item[];
  /** The flags of hosts, and the labels of links and boundaries. */
  notes: Item[];
  links: Link[];
  arrows: VoteArrow[];
  partition: Partition | null;
  sites: SiteDrawing | null;
  /** Further marks under and over everything else. */
  spots: Mark[];
  highlights: Mark[];
};

export type StageGeometry = {
  readonly scene: Scene | null;
  /** Pixels per layout unit. */
  readonly scale: number;
  readonly selectedBox: Box | null;
};
