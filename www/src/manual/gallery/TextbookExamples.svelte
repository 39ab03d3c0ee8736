<!-- The textbook examples, as cards of the scenarios that show them. -->
<script lang="ts">
  import rows from "gallery:examples";

  import CardRows from "./CardRows.svelte";
</script>

<CardRows {rows} />
