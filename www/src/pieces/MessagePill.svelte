<!-- A message as an inline pill with its name and payload. -->
<script lang="ts">
  import type { MessageFrame } from "../core/types";
  import { messageName, messagePill } from "./message";
  import Piece from "./Piece.svelte";

  type Props = { message: MessageFrame };
  let { message }: Props = $props();
</script>

<Piece piece={messagePill(message, { small: true })} label={messageName(message)} />
