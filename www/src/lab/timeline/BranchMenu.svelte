<!-- Switches between branches, and renames or compares them. -->
<script lang="ts">
  import { formatSeconds } from "../../i18n/format";
  import { t } from "../../i18n/t.svelte";
  import type { LabWith, Lane } from "../../engine/model/api";
  import Icon from "../../ui/Icon.svelte";
  import type { MenuEntry } from "../../ui/menu";
  import Menu from "../../ui/Menu.svelte";
  import { branchName } from "./branch-name";

  type Props = {
    lab: LabWith<"edits">;
    comparing: boolean;
    oncompare: (() => void) | undefined;
    onrename: () => void;
  };
  let { lab, comparing, oncompare, onrename }: Props = $props();

  let open = $state(false);

  const servers = $derived(lab.stepPicture?.servers ?? []);
  const nameOf = (branch: Lane | undefined): string =>
    branch ? branchName(branch, { servers }) : "";
  const name = $derived(nameOf(lab.lanes.find(({ current }) => current)));
  // A branch is named after an action, so its name alone would look like a command.
  const label = $derived(t("timeline.branch.menu", { name }));

  function origin({ parent }: Lane): { hint?: string } {
    const from = lab.lanes.find(({ id }) => id === parent?.branch);
    if (!parent || !from) return {};
    const time = parent.at_us;
    if (time === null) return { hint: t("timeline.branch.from", { parent: nameOf(from) }) };
    return {
      hint: t("timeline.branch.fromAt", { parent: nameOf(from), time: formatSeconds(time) }),
    };
  }

  function entries(): MenuEntry[] {
    const items: MenuEntry[] = lab.lanes.map((branch) => ({
      label: nameOf(branch),
      ...origin(branch),
      checked: branch.current,
      onselect: () => void lab.edits.switchBranch(branch.id),
    }));
    items.push("separator", {
      label: t("timeline.branch.rename"),
      icon: "write",
      key: "b",
      onselect: onrename,
    });
    if (oncompare) {
      const label = t(comparing ? "timeline.branch.stopComparing" : "timeline.branch.compare");
      items.push({ label, icon: "compare", onselect: oncompare });
    }
    return items;
  }
</script>

<Menu {label} align="end" items={open ? entries() : []} bind:open>
  {#snippet trigger()}
    <Icon name="branch" size={16} /><bdi>{label}</bdi><Icon name="down" size={14} />
  {/snippet}
</Menu>

<style>
  bdi {
    max-width: 11rem;
    overflow: hidden;
    line-height: 1.5;
    text-overflow: ellipsis;
  }

  @media (width < 60em) {
    bdi,
    bdi + :global(svg) {
      display: none;
    }
  }
</style>
