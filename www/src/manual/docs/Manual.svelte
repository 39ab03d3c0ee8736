<!-- The manual: its contents, beside the page that the route names. -->
<script lang="ts">
  import { PAGES } from "manual:index";

  import { t } from "../../i18n/t.svelte";
  import { keepOffline } from "../../ui/keep-offline";
  import Lazy from "../../ui/Lazy.svelte";
  import Styled from "../../ui/Styled.svelte";
  import { markAncestor } from "../../ui/mark-ancestor";
  import Article from "./Article.svelte";
  import Contents from "./Contents.svelte";
  import { locate } from "./locate";
  import styles from "./manual.css?url";
  import { HOME } from "./page";

  /** `path` is the part of the route after `#/learn/manual/`. */
  let { path }: { path: string } = $props();

  const place = $derived(locate(path));
  const id = $derived(place?.id ?? HOME);
  const load = $derived(PAGES.get(id));

  keepOffline("manual", "pictures");
</script>

<Styled href={styles}>
  <div class="manual" {@attach markAncestor("html", "manual")}>
    <Contents {id} />
    {#key id}
      {#if load}
        <Lazy {load}>
          {#snippet children({ default: page })}
            <Article {id} {page} anchor={place?.anchor ?? ""}>
              {#if !place}
                <p class="manual-notice" role="alert">
                  {t("manual.unknown", { path })}
                </p>
              {/if}
            </Article>
          {/snippet}
        </Lazy>
      {/if}
    {/key}
  </div>
</Styled>
