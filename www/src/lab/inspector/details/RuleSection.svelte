<!-- The rule that ran last, on one server or on any. The listings load when the section opens. -->
<script lang="ts">
  import { t } from "../../../i18n/t.svelte";
  import type { LabView } from "../../../engine/model/api";
  import LazyComponent from "../../../ui/LazyComponent.svelte";
  import Section from "../Section.svelte";

  let { lab, server }: { lab: LabView; server?: number } = $props();
</script>

<Section id="rule" title={t("inspector.rule")} openByDefault={false}>
  <LazyComponent load={() => import("../../rules/Rule.svelte")} {lab} {server} notes />
  <a class="inspector-link" href="#/learn/rules">{t("inspector.rule.all")}</a>
</Section>
