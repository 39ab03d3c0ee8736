// The sections of the app, and the addresses of their pages. A section opens at its first page.

export const SECTIONS = {
  course: { map: "#/learn", review: "#/learn/review" },
  scenarios: {
    stories: "#/learn/scenarios",
    examples: "#/learn/examples",
    allScenarios: "#/learn/scenarios/all",
    bugs: "#/learn/bugs",
  },
  lab: { lab: "#/lab" },
  real: {
    live: "#/live",
    logs: "#/real/logs",
    testing: "#/learn/testing",
    recording: "#/recording",
  },
  manual: {
    manual: "#/learn/manual",
    glossary: "#/learn/glossary",
    index: "#/learn/index",
    rules: "#/learn/rules",
    recipes: "#/learn/recipes",
    misconceptions: "#/learn/misconceptions",
    legend: "#/pieces",
    search: "#/learn/search",
  },
  teach: { teach: "#/learn/teach", mark: "#/learn/mark", handout: "#/learn/handout" },
} as const;

export type Section = keyof typeof SECTIONS;
export type Page = { [Name in Section]: keyof (typeof SECTIONS)[Name] }[Section];

export type GalleryFilter = keyof typeof SECTIONS.scenarios;

export const SECTION_NAMES = Object.keys(SECTIONS) as Section[];

export const pagesOf = (section: Section): [page: Page, address: string][] =>
  Object.entries(SECTIONS[section]) as [Page, string][];

export const sectionOf = (page: Page | undefined): Section | undefined =>
  SECTION_NAMES.find((section) => page && page in SECTIONS[section]);

/** Longer input is refused, because every word is matched against all documents. */
export const QUERY_LENGTH_MAX = 300;
