// The English files define the keys of the messages, so an unknown key is a type error.
import type { BUG_MESSAGES } from "../engine/bug-definitions";
import type actions from "../../../messages/en/actions.json";
import type broken from "../../../messages/en/broken.json";
import type bugs from "../../../messages/en/bugs.json";
import type causes from "../../../messages/en/causes.json";
import type challenge from "../../../messages/en/challenge.json";
import type console from "../../../messages/en/console.json";
import type course from "../../../messages/en/course.json";
import type data from "../../../messages/en/data.json";
import type diagram from "../../../messages/en/diagram.json";
import type dialogs from "../../../messages/en/dialogs.json";
import type drawings from "../../../messages/en/drawings.json";
import type drills from "../../../messages/en/drills.json";
import type editor from "../../../messages/en/editor.json";
import type embed from "../../../messages/en/embed.json";
import type endings from "../../../messages/en/endings.json";
import type outcomes from "../../../messages/en/outcomes.json";
import type exercise from "../../../messages/en/exercise.json";
import type explain from "../../../messages/en/explain.json";
import type faults from "../../../messages/en/faults.json";
import type findings from "../../../messages/en/findings.json";
import type gateway from "../../../messages/en/gateway.json";
import type inspector from "../../../messages/en/inspector.json";
import type lesson from "../../../messages/en/lesson.json";
import type live from "../../../messages/en/live.json";
import type logs from "../../../messages/en/logs.json";
import type marking from "../../../messages/en/marking.json";
import type narration from "../../../messages/en/narration.json";
import type pieces from "../../../messages/en/pieces.json";
import type playlist from "../../../messages/en/playlist.json";
import type practice from "../../../messages/en/practice.json";
import type protocol from "../../../messages/en/protocol.json";
import type quorum from "../../../messages/en/quorum.json";
import type reader from "../../../messages/en/reader.json";
import type recording from "../../../messages/en/recording.json";
import type reference from "../../../messages/en/reference.json";
import type rules from "../../../messages/en/rules.json";
import type stage from "../../../messages/en/stage.json";
import type story from "../../../messages/en/story.json";
import type timeline from "../../../messages/en/timeline.json";
import type ui from "../../../messages/en/ui.json";
import type watch from "../../../messages/en/watch.json";
import type whatIf from "../../../messages/en/what-if.json";

/** The key of a message. No two files share a key. */
export type Key =
  | keyof typeof BUG_MESSAGES
  | keyof typeof actions
  | keyof typeof broken
  | keyof typeof bugs
  | keyof typeof causes
  | keyof typeof challenge
  | keyof typeof console
  | keyof typeof course
  | keyof typeof data
  | keyof typeof diagram
  | keyof typeof dialogs
  | keyof typeof drawings
  | keyof typeof drills
  | keyof typeof editor
  | keyof typeof embed
  | keyof typeof endings
  | keyof typeof outcomes
  | keyof typeof exercise
  | keyof typeof explain
  | keyof typeof faults
  | keyof typeof findings
  | keyof typeof gateway
  | keyof typeof inspector
  | keyof typeof lesson
  | keyof typeof live
  | keyof typeof logs
  | keyof typeof marking
  | keyof typeof narration
  | keyof typeof pieces
  | keyof typeof playlist
  | keyof typeof practice
  | keyof typeof protocol
  | keyof typeof quorum
  | keyof typeof reader
  | keyof typeof recording
  | keyof typeof reference
  | keyof typeof rules
  | keyof typeof stage
  | keyof typeof story
  | keyof typeof timeline
  | keyof typeof ui
  | keyof typeof watch
  | keyof typeof whatIf;

/** The names of each message's placeholders. `npm run check` adds them in placeholders.d.ts. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- The generated file extends it.
export interface Placeholders {}

/** The key of a message without placeholders. */
export type PlainKey = Exclude<Key, keyof Placeholders>;

type NamesOf<K> = K extends keyof Placeholders ? Placeholders[K] : never;

/** The parameters after a key. A computed key needs the arguments of every message that it can name. */
export type ArgsFor<K, Value> = [NamesOf<K>] extends [never]
  ? [args?: Readonly<Record<string, Value>>]
  : [args: Readonly<Record<NamesOf<K>, Value> & Record<string, Value>>];
