<!-- Turns the open run into an exercise, as a link or an embed. -->
<script lang="ts">
  import { untrack } from "svelte";

  import { formatSeconds } from "../../i18n/format";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import type { LabWith } from "../../engine/model/api";
  import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
  import { actionLabel } from "../timeline/action-label";
  import LinkField from "../../ui/LinkField.svelte";
  import { embedCode, linkTo } from "../../ui/share-link-and-embed-code";
  import ExerciseForm from "./ExerciseForm.svelte";
  import { createPreview } from "./preview.svelte";
  import { DEFAULTS, settingLines, type Settings } from "./script-lines";

  let { lab }: { lab: LabWith<"queries" | "dismiss"> } = $props();

  /** A run can have thousands of actions, so only the latest are offered as starting points. */
  const ACTIONS_MAX = 30;
  /** The title and the question stay in the tab after the dialog has closed. */
  const TEXT_KEY = "zablab.draft.exercise";

  type Text = Pick<Settings, "title" | "question">;
  const isText = ({ title, question }: Text): boolean =>
    typeof title === "string" && typeof question === "string";

  const { cursor, picture, exercise, actions } = untrack(() => ({
    cursor: lab.cursor,
    picture: lab.picture,
    exercise: lab.exercise,
    actions: lab.actions.slice(-ACTIONS_MAX),
  }));
  const servers = picture?.servers ?? [];
  const paxos = servers.some((server) => server.paxos);

  let settings = $state.raw<Settings>(
    exercise
      ? { ...DEFAULTS, ...exercise, ...exercise.asked }
      : { ...DEFAULTS, ...readStored("tab", TEXT_KEY, isText), kind: paxos ? "chosen" : "leader" },
  );

  function onchange(changed: Settings): void {
    settings = changed;
    writeStored("tab", TEXT_KEY, { title: changed.title, question: changed.question });
  }

  // An author usually watches the outcome first, so the default is the last action before it.
  let position = $state(
    exercise?.position ??
      actions.findLast((action) => action.position <= cursor.position)?.position ??
      cursor.position,
  );

  const timeOf = (at: number): string => formatSeconds(lab.frameAt(at)?.at_us ?? 0);
  const places = $derived(
    new Map([
      ...(exercise ? [[exercise.position, timeOf(exercise.position)] as const] : []),
      [cursor.position, t("exercise.form.thisStep", { time: timeOf(cursor.position) })],
      ...actions.map(({ position: at, details, message }) => {
        const action = actionLabel(details, message, { servers });
        return [at, t("exercise.form.afterAction", { action, time: timeOf(at) })] as const;
      }),
    ]),
  );

  const preview = createPreview(
    () => ({ lines: settingLines(settings), place: { branch: cursor.branch, position } }),
    async ({ lines, place }) => {
      const created = await lab.queries.createExercise(lines, place);
      const message = lab.problem?.message ?? "";
      lab.dismiss();
      return created ?? t("problem.refused", { message });
    },
  );
  const link = $derived(typeof preview.current === "string" ? undefined : preview.current?.link);
</script>

<ExerciseForm
  {settings}
  {onchange}
  preview={preview.current}
  servers={servers.map(({ sid }) => String(sid))}
  clients={picture?.clients.map(({ name }) => name) ?? []}
  {paxos}
  primary
  position={opensAt}
/>
<LinkField
  label={t("share.embed")}
  value={link ? embedCode(linkTo(link), t("page.title"), currentLanguage(), "servers", 620) : ""}
  action={t("share.copyEmbed")}
/>

{#snippet opensAt()}
  <select bind:value={position}>
    {#each [...places].sort(([a], [b]) => a - b) as [at, label] (at)}
      <option value={at}>{label}</option>
    {/each}
  </select>
{/snippet}
