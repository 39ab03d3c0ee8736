<!-- In the menu of a server or a link: its faults that last, each to be mended. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import { serverHost } from "../model/hosts";
  import type { Picture, Selection } from "../model/picture";
  import Icon from "../shell/Icon.svelte";
  import { mending, type Shown, shownOf, wordsOf } from "./lasting";

  let { picture, target, ondo }: { picture: Picture; target: NonNullable<Selection>; ondo: (line: string) => void } = $props();

  /** The menu has "Resume" and "Heal all" already. */
  const isOwn = ({ act, host, to }: Shown): boolean => {
    if (target.kind === "way") return act !== "Double" && [host, to].every((end) => end === target.a || end === target.b);
    return target.kind === "server" && act !== "Pause" && to === null && host === serverHost(target.sid);
  };
</script>

{#each shownOf(picture.faults).filter(isOwn) as one, index (index)}
  <button role="menuitem" data-mend={one.act} onclick={() => ondo(mending(one, picture))}>
    <Icon name="heal" size={16} /><span>{t("force.mend")}<small>{wordsOf(one, picture)}</small></span>
  </button>
{/each}
