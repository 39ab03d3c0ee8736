<!-- The scenario editor, for writing an example without leaving the playlist. -->
<script lang="ts">
  import { ownLab } from "../../course/challenge/page-lab.svelte";
  import ScenarioEditor from "../../lab/editor/ScenarioEditor.svelte";
  import { t } from "../../i18n/t.svelte";
  import { Lab } from "../../engine/model/lab.svelte";
  import { shorten } from "../../engine/model/shorten";
  import type { Settings } from "../../ui/settings.svelte";
  import { storyMinutes } from "../playlist/estimate-duration";
  import { type Item, TITLE_MAX } from "../playlist/playlist-format";

  type Props = {
    settings: Settings;
    script: string | undefined;
    onkeep: (item: Item & { is: "run" }) => void;
    onclose: () => void;
  };
  let { settings, script, onkeep, onclose }: Props = $props();

  const lab = new Lab();
  ownLab(lab, () => settings.reduced);

  function onopened(title: string): void {
    const source = lab.source ?? "";
    onkeep({ is: "run", title: shorten(title, TITLE_MAX), source, ...storyMinutes(lab.ownStory) });
  }
</script>

<ScenarioEditor
  {lab}
  start={script === undefined ? { blank: true } : { script }}
  action={t("playlist.own.keep")}
  {onopened}
  {onclose}
/>
