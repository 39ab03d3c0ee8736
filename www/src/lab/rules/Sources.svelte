<!-- Where ZooKeeper and Zablab implement a listing. -->
<script lang="ts">
  import { javaUrl, type ListingName, LISTINGS, rustUrl } from "./listings";

  let { name }: { name: ListingName } = $props();

  const { java, rust } = $derived(LISTINGS[name]);
</script>

<p class="muted">
  <span>
    Java <a href={javaUrl(name)} target="_blank">{java[0]}.<wbr />{java[1]}</a>
  </span>
  <span>
    Rust
    <svelte:element this={rustUrl(name) ? "a" : "span"} href={rustUrl(name)}>
      {rust[0]} · {rust[1]}
    </svelte:element>
  </span>
</p>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    margin-top: 0.25rem;
    font-size: var(--t-12);
    line-height: 1.5rem;
  }
  @media (pointer: coarse) {
    a {
      padding-block: 1rem;
    }
  }
</style>
