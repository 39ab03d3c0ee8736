<!-- The main link of a list: the item to do next. -->
<script lang="ts">
  import Icon from "../../ui/Icon.svelte";

  /** `place` stands above the title, and `action` on the button. */
  type Props = { href: string; place: string; title: string; action: string; onclick?: () => void };
  let { href, place, title, action, onclick }: Props = $props();
</script>

<a class="course-card" data-continue {href} {onclick}>
  <span class="text">{place}<b>{title}</b></span>
  <span class="button large">{action}<Icon name="arrow" /></span>
</a>

<style>
  a.course-card {
    display: flex;
    align-items: center;
    gap: 0.75rem;
    background: var(--ink-btn);
    color: var(--ink-btn-text);
    font-size: var(--t-14);
    text-decoration: none;
  }

  .text {
    flex: 1;
  }

  b {
    display: block;
    font-size: clamp(1.125rem, 2vw, 1.375rem);
    line-height: 1.3;
  }
</style>
