<!-- A client as an inline pawn. It is decorative: name the client next to it. -->
<script lang="ts">
  import { client } from "./client";
  import Piece from "./Piece.svelte";

  type Props = { name: string; expired?: boolean; scale?: number };
  let { name, expired = false, scale = 1 }: Props = $props();
</script>

<Piece piece={client({ name, expired, scale })} />
