<!-- The scenarios in the picker, with the gallery's filters and cards. A search covers them all. -->
<script lang="ts">
  import exampleRows from "gallery:examples";

  import type { Card } from "../../course/stories/cards";
  import { STORY_CARDS, storyCardOf } from "../../course/stories/story-cards";
  import StoryCard from "../../course/stories/StoryCard.svelte";
  import { currentLanguage, t } from "../../i18n/t.svelte";
  import GalleryFilters from "../../manual/gallery/GalleryFilters.svelte";
  import {
    findScenario,
    hasTooManyClients,
    type Scenario,
    SCENARIOS,
  } from "../../manual/scenarios";
  import type { Article } from "../../manual/texts";
  import type { GalleryFilter } from "../../ui/navigation";
  import { estimateMinutes } from "../playlist/estimate-duration";
  import { itemKind, itemTitle } from "../playlist/items";
  import type { Item } from "../playlist/playlist-format";
  import Offer from "./Offer.svelte";

  type Props = {
    scenarios: readonly Article[];
    /** Null if the user has typed no keyword. */
    matches: ((text: string) => boolean) | null;
    countOf: (item: Item) => number;
    onadd: (item: Item) => void;
  };
  let { scenarios, matches, countOf, onadd }: Props = $props();

  const PLAYABLE = SCENARIOS.filter((scenario) => !hasTooManyClients(scenario));
  const FILTERED: Record<GalleryFilter, { cards: readonly Card[]; listed: readonly Scenario[] }> = {
    stories: { cards: STORY_CARDS, listed: [] },
    examples: { cards: exampleRows.flatMap(({ cards }) => cards), listed: [] },
    allScenarios: { cards: [], listed: PLAYABLE.filter((one) => !one.bug && !one.isObsolete) },
    bugs: { cards: [], listed: PLAYABLE.filter(({ bug }) => bug) },
  };

  let filter = $state<GalleryFilter>("stories");

  const itemOf = (id: string): Item => ({ is: "scenario", id });
  const aboutOf = (scenario: Scenario): string =>
    t(scenario.isObsolete ? "scenarios.obsolete" : `topic.${scenario.topic}`);

  function isFound(id: string): boolean {
    const scenario = findScenario(id);
    const question = storyCardOf(id)?.[currentLanguage()].note;
    const item = itemOf(id);
    const texts = [itemTitle(item, scenarios), itemKind(item), question, id];
    return matches?.([...texts, scenario && aboutOf(scenario)].join(" ")) ?? true;
  }

  const { cards, listed } = $derived.by(() => {
    if (!matches) return FILTERED[filter];
    // A match in the title comes first.
    const named = STORY_CARDS.filter((card) => matches(card[currentLanguage()].title));
    return {
      cards: [...new Set([...named, ...STORY_CARDS.filter(({ scenario }) => isFound(scenario))])],
      listed: PLAYABLE.filter(({ id }) => !storyCardOf(id) && isFound(id)),
    };
  });
</script>

{#snippet footer({ scenario }: Card)}
  {const item = $derived(itemOf(scenario))}
  {const count = $derived(countOf(item))}
  <small class="muted">
    {#if findScenario(scenario)?.bug}<b class="text-danger">{t("playlist.kind.bug")}</b> ·{/if}
    {t("playlist.minutes", { count: estimateMinutes(item) })}
    {#if count > 0}<span class="chip">{t("playlist.times", { count })}</span>{/if}
  </small>
{/snippet}

{#if !matches}<GalleryFilters current={filter} onchoose={(chosen) => (filter = chosen)} />{/if}
{#key filter}
  <div class="playlist-offers">
    {#each cards as card (card)}
      <div class="playlist-offer-card">
        <StoryCard {card} small {footer} onchoose={({ scenario }) => onadd(itemOf(scenario))} />
      </div>
    {/each}
    {#each listed as scenario (scenario.id)}
      {const item = $derived(itemOf(scenario.id))}
      <Offer
        title={itemTitle(item, scenarios)}
        about={aboutOf(scenario)}
        hasBug={Boolean(scenario.bug)}
        count={countOf(item)}
        onclick={() => onadd(item)}
      />
    {/each}
    {#if cards.length + listed.length === 0}<p role="status">{t("playlist.noMatch")}</p>{/if}
  </div>
{/key}
