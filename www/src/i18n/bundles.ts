// The message bundles. The English files define the keys, so an unknown key is a type error.
import type actions from "./messages/en/actions.json";
import type broken from "./messages/en/broken.json";
import type bugs from "./messages/en/bugs.json";
import type challenge from "./messages/en/challenge.json";
import type console from "./messages/en/console.json";
import type course from "./messages/en/course.json";
import type data from "./messages/en/data.json";
import type diagram from "./messages/en/diagram.json";
import type dialogs from "./messages/en/dialogs.json";
import type drills from "./messages/en/drills.json";
import type editor from "./messages/en/editor.json";
import type embed from "./messages/en/embed.json";
import type exercise from "./messages/en/exercise.json";
import type explain from "./messages/en/explain.json";
import type faults from "./messages/en/faults.json";
import type gateway from "./messages/en/gateway.json";
import type inspector from "./messages/en/inspector.json";
import type lesson from "./messages/en/lesson.json";
import type live from "./messages/en/live.json";
import type logs from "./messages/en/logs.json";
import type narration from "./messages/en/narration.json";
import type pieces from "./messages/en/pieces.json";
import type protocol from "./messages/en/protocol.json";
import type quorum from "./messages/en/quorum.json";
import type recording from "./messages/en/recording.json";
import type reference from "./messages/en/reference.json";
import type rules from "./messages/en/rules.json";
import type stage from "./messages/en/stage.json";
import type timeline from "./messages/en/timeline.json";
import type ui from "./messages/en/ui.json";

type Bundles = {
  actions: typeof actions;
  broken: typeof broken;
  bugs: typeof bugs;
  challenge: typeof challenge;
  console: typeof console;
  course: typeof course;
  data: typeof data;
  diagram: typeof diagram;
  dialogs: typeof dialogs;
  drills: typeof drills;
  editor: typeof editor;
  embed: typeof embed;
  exercise: typeof exercise;
  explain: typeof explain;
  faults: typeof faults;
  gateway: typeof gateway;
  inspector: typeof inspector;
  lesson: typeof lesson;
  live: typeof live;
  logs: typeof logs;
  narration: typeof narration;
  pieces: typeof pieces;
  protocol: typeof protocol;
  quorum: typeof quorum;
  recording: typeof recording;
  reference: typeof reference;
  rules: typeof rules;
  stage: typeof stage;
  timeline: typeof timeline;
  ui: typeof ui;
};

/** The name of a file in `messages/<language>/`. */
export type Bundle = keyof Bundles;
/** A key of any bundle. No two bundles share a key. */
export type Key = { [B in Bundle]: keyof Bundles[B] & string }[Bundle];
