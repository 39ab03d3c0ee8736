<!-- The classic textbook examples, as cards of the scenarios that show them. -->
<script lang="ts">
  import rows from "gallery:examples";

  import CardRows from "./gallery/CardRows.svelte";
</script>

<div><CardRows {rows} /></div>

<style>
  div {
    margin-top: -1.25rem;
  }
</style>
