<!-- Asks for the results key before an assignment opens in a way that would show its answers. -->
<script lang="ts">
  import { t } from "../../i18n/t.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import KeyForm from "./KeyForm.svelte";

  let { digest, onopen }: { digest: string; onopen?: () => void } = $props();
</script>

<section
  class="playlist-card playlist-narrow"
  {@attach markAncestor(".playlist-assignment", "card")}
  tabindex="-1"
>
  <p role="alert">{t("assignment.key.exercises")}</p>
  <KeyForm owner="teacher" {digest} action={t("assignment.key.open")} onentered={onopen} />
</section>
