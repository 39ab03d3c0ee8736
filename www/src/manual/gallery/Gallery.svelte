<!-- The stories, as cards. This page needs neither the simulator nor the scenarios' texts. -->
<script lang="ts">
  import stories from "gallery:stories";

  import { t } from "../../i18n/t.svelte";
  import CardRows from "./CardRows.svelte";
  import TourBanner from "./TourBanner.svelte";
</script>

<h1 class="visually-hidden">{t("nav.scenarios")}</h1>
{#if stories.tour}<TourBanner card={stories.tour} />{/if}
<CardRows rows={stories.rows} />
