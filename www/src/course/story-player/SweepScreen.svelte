<!-- The last screen of a story that ends on a sweep. It fills a flex column. -->
<script lang="ts">
  import type { ComponentProps } from "svelte";

  import type { Picture } from "../../engine/model/picture/picture";
  import type { Topic } from "../../engine/model/reruns/what-if.svelte";
  import InlineSweep from "../../lab/what-if/InlineSweep.svelte";
  import StoryPicture from "./StoryPicture.svelte";
  import VariantFrame from "./VariantFrame.svelte";

  type Props = Pick<ComponentProps<typeof StoryPicture>, "lab" | "text" | "player"> & {
    topic: Topic;
  };
  let { lab, text, player, topic }: Props = $props();
</script>

{#snippet stage(variant: Picture, link: () => Promise<string | null>)}
  <VariantFrame screen={text.sweepText} {variant} {link}>
    <StoryPicture {lab} {text} {player} view="servers" {variant} />
  </VariantFrame>
{/snippet}

<InlineSweep {lab} {topic} {stage} />
