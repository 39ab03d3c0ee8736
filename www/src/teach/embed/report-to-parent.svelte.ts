// Reports an embed's events, steps, answers and errors to the parent page.
import { untrack } from "svelte";

import type { OpenLesson } from "../../course/lesson/open-lesson";
import type { LabView } from "../../engine/model/api";
import { captionOf } from "../../i18n/caption";
import { t } from "../../i18n/t.svelte";
import type { EmbedNotification, ParentChannel } from "./parent-channel";
import type { EmbedSession } from "./embed-session.svelte";

/** `lesson` is null unless the embed shows a lesson's steps. */
type Embed = { parent: ParentChannel; session: EmbedSession; lesson: OpenLesson | null };

/** Reports until the calling component is destroyed. Call it while that initializes. */
export function reportToParent(embed: () => Embed): void {
  const { parent, session, lesson } = $derived(embed());
  const { lab } = $derived(session);
  const narrated = $derived(lab.picture?.narrated);
  const violationCount = $derived(lab.picture?.broken.length ?? 0);

  // The picture changes in every frame, but only a new narrated step or violation is an event.
  $effect(() => {
    void [narrated, violationCount];
    if (session.address === null) return;
    untrack(() => parent.notify(currentEvent(lab)));
  });

  $effect(() => {
    if (!lesson || session.address === null) return;
    const { at, content } = lesson.lesson;
    parent.notify({ is: "step", lesson: lesson.id, step: at + 1, steps: content.steps.length });
  });

  $effect(() => {
    const answered = lesson?.lesson.answered;
    if (lesson && answered) parent.notify({ is: "answered", lesson: lesson.id, ...answered });
  });

  $effect(() => {
    const message = lab.failure ?? lab.problem?.message;
    if (message === undefined) return;
    const change = lab.problem?.kind === "rerun" ? "rerun" : "trace";
    parent.notify({ is: "error", message: message || t(`problem.${change}`) });
  });
}

function currentEvent({ picture, cursor }: LabView): EmbedNotification {
  return {
    is: "event",
    position: cursor.position,
    at_us: picture?.at_us ?? 0,
    text: picture ? captionOf(picture).text : "",
    broken: picture?.broken.map(({ invariant }) => invariant) ?? [],
  };
}
