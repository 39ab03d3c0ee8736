// The search finds the words that readers know from other ZooKeeper material, in both languages.
import { expect, test } from "vitest";

import { CHALLENGES } from "../../src/course/outline/challenges";
import { EXAMPLE_ROUTES } from "../../src/manual/examples";
import { loadTopicTexts } from "../../src/manual/load-scenario-texts";
import { findScenario } from "../../src/manual/scenarios";
import { excerptOf, quoteOf, splitMatches } from "../../src/manual/search/excerpt";
import { QUESTIONS } from "../../src/manual/search/questions";
import { OPERATIONS_PAGES, search } from "../../src/manual/search/search";
import { loadIndex } from "../../src/manual/search/search-index";
import { suggest } from "../../src/manual/search/suggest";
import { loadArticles } from "../../src/manual/texts";
import { defined } from "../support/defined";

const index = await loadIndex();
const documents = index.entries.map(({ document }) => document);
const routesFor = (query: string): string[] =>
  search(index, query).documents.map(({ route }) => route);

/** The number of results that a reader sees with little or no scrolling. */
const FIRST_RESULTS = 5;

/** A part of the expected route, followed by the queries that must find it. */
const EXPECTED: [string, ...string[]][] = [
  ["startup-election", "(1,0)", "（1，0）", "启动 选举", "election at startup"],
  ["newest-zxid-wins", "123", "123/122"],
  ["five-server-election", "9 9 9 8 8"],
  ["sync-diff", "差异化", "DIFF"],
  ["sync-trunc", "回滚", "TRUNC", "rollback"],
  ["sync-trunc-diff", "TRUNC+DIFF", "先回滚再差异化同步"],
  ["sync-snap", "全量同步", "SNAP", "full sync"],
  ["peer-last-zxid", "peerLastZxid"],
  ["glossary/notification", "n.peerEpoch"],
  ["committed-log", "committedLog", "提议缓存队列"],
  ["lock", "分布式锁", "distributed lock", "如何实现分布式锁？", "how do distributed locks work?"],
  ["simple-lock", "惊群", "羊群效应", "herd effect"],
  ["fair-lock", "顺序节点 锁", "lock sequential nodes"],
  ["reentrant-lock", "可重入", "reentrant"],
  ["scenario/queue", "队列", "queue"],
  ["bounded-queue", "有界队列", "bounded queue"],
  [
    "service-discovery",
    "命名服务",
    "注册中心",
    "服务发现",
    "naming service",
    "registry",
    "service discovery",
  ],
  ["configuration-management", "配置中心", "configuration center"],
  ["master-election", "Master选举", "Master 选举", "选主", "master election"],
  ["election", "Leader选举", "leader election"],
  ["paxos", "Paxos"],
  ["paxos-successive", "Paxos 先后", "Paxos successive"],
  ["paxos-competing", "Paxos 竞争", "Paxos competing"],
  ["paxos-read", "Paxos 读", "Paxos read"],
  ["polling-election", "选举算法", "election algorithms"],
  ["stat", "Stat", "ctime", "ephemeralOwner"],
  ["watch-events", "Watcher事件", "watch table"],
  ["watch", "Watcher", "注册Watcher", "watches"],
  ["zkcli", "zkCli", "ls"],
  ["znode-paths", "zkui"],
  ["znode-types", "节点类型", "node types"],
  ["recovery", "崩溃恢复", "crash recovery"],
  ["consistency", "一致性", "consistency"],
  ["sequential-consistency", "顺序一致性", "sequential consistency"],
  ["eventual", "最终一致性", "eventual consistency"],
  ["two-phase-commit", "两阶段", "two-phase", "2PC"],
  ["get-data", "getData", "getData()"],
  ["get-children", "getChildren"],
  ["glossary/cap", "CAP"],
  ["raft", "Raft", "Zab和Raft的区别"],
  ["four-servers", "奇数", "odd number"],
  ["ports", "2181", "2888"],
  ["glossary/cas", "CAS", "乐观锁"],
  ["glossary/acl", "ACL", "权限"],
  ["glossary/sid", "myid"],
  ["glossary/epoch", "epoch", "纪元"],
  ["glossary/replica", "replica", "副本"],
  ["glossary/consensus", "consensus", "共识"],
  ["glossary/fence", "fencing token"],
  [
    "client-exercises",
    "lab exercise",
    "pytest",
    "lose-reply",
    "fault injection",
    "动手实验",
    "故障注入",
  ],
  ["manual/reference/configuration", "maxClientCnxns"],
  ["manual/guide/installing", "systemd", "安装"],
  ["manual/guide/sharing", "iframe"],
  ["split", "脑裂", "split-brain"],
  ["bug-half-is-a-quorum", "av-4-b"],
  ["bug-newleader-ack-before-fsync", "ZOOKEEPER-3911", "M02"],
];

test.each(EXPECTED.flatMap(([route, ...queries]) => queries.map((query) => [query, route])))(
  "%s finds %s among the first results",
  (query, route) => {
    expect(routesFor(query).slice(0, FIRST_RESULTS)).toContainEqual(expect.stringContaining(route));
  },
);

test("the pages on operations exist", () => {
  const groups = new Set(index.entries.map(({ document }) => document.group));
  expect([...OPERATIONS_PAGES].filter((id) => !groups.has(id))).toEqual([]);
});

test.each([
  ["What is the difference between Zab and Paxos?", /^#\/lesson\/paxos-and-zab\/end\/notes$/],
  ["can a follower return stale data", /^#\/lesson\/stale-reads\/[\w-]+\/why$/],
  ["why did my ephemeral node disappear", /\/why$/],
])("the first result for %s leads to the hidden text that it quotes", (query, route) => {
  const { documents, terms } = search(index, query);
  expect(quoteOf(defined(documents[0]), "en", terms).route).toMatch(route);
});

test("every route in questions.txt exists", () => {
  const routes = new Set(documents.map(({ route }) => route));
  expect([...QUESTIONS.keys()].filter((route) => !routes.has(route))).toEqual([]);
});

test("every key of zoo.cfg finds its section of the manual first", () => {
  const sections = documents.filter(({ group }) => group === "reference/configuration");
  const keys = sections.flatMap(({ definedNames = [] }) => definedNames);
  expect(keys).toContain("tickTime");
  for (const key of keys) {
    const [first] = search(index, key).documents;
    expect([first?.group, first?.definedNames?.includes(key)], key).toEqual([
      "reference/configuration",
      true,
    ]);
  }
});

test.each([
  ["ticktime=2000", "reference/configuration/ensemble"],
  ["-Djute.maxbuffer=4096", "reference/configuration/clients"],
  ["--pids", "reference/commands/zablab-bench"],
  ["ruok", "reference/monitoring/four-letter-words"],
  ["java.net.BindException: Address already in use", "reference/recovery/a-port-is-in-use"],
  ["QuorumCnxManager", "develop/architecture/"],
  ["Contributing", "develop/contributing"],
])("the lookup of %s finds %s first", (query, page) => {
  expect(routesFor(query)[0]).toContain(`#/learn/manual/${page}`);
});

test.each([
  ["zablab up", "guide/operations/start-a-local-ensemble"],
  ["zablab-sim fuzz", "guide/simulator/"],
])("the command %s finds its options, and then %s", (command, guide) => {
  const [first, ...next] = routesFor(command).slice(0, 3);

  expect(first).toBe(`#/learn/manual/reference/commands/${command.replace(" ", "-")}`);
  expect(next).toContainEqual(expect.stringContaining(guide));
});

test("for a subject, the course comes before the manual, and developer pages come last", () => {
  const kinds = search(index, "How does leader election work?").documents.map(({ kind }) => kind);
  expect(kinds[0]).toBe("lesson");
  expect(kinds.indexOf("manual")).toBeGreaterThan(FIRST_RESULTS);
  expect(new Set(kinds.slice(kinds.indexOf("developer")))).toEqual(new Set(["developer"]));
});

test.each([
  ["崩潰恢復", "崩溃恢复"],
  ["臨時節點", "临时节点"],
  ["叢集裡的伺服器當機", "集群里的服务器宕机"],
  ["１２、ＺＸＩＤ是什么？", "zxid"],
  ["Q3: What are watches?", "watch"],
  ["a 3-node cluster", "three server ensemble"],
  ["How are nodes kept consistent?", "How are servers kept consistent?"],
  ["ephem", "ephemeral"],
  ["qourum", "quorum"],
  ["NoAuthException", "What is NOAUTH?"],
])("%s finds the same as %s", (query, plain) => {
  expect(routesFor(query)).not.toEqual([]);
  expect(routesFor(query)).toEqual(routesFor(plain));
});

test("a topic's name finds all of its scenarios", () => {
  expect(routesFor("Paxos").filter((route) => /scenario\/(bug-)?paxos-/.test(route))).toHaveLength(
    12,
  );
});

test("a story is found by its question and opens at the screen that matches", async () => {
  const story = (await loadTopicTexts("availability")).find(({ key }) => key === "split-brain");
  const screen = story?.screens[1];
  expect(routesFor(story?.question?.en ?? "").slice(0, 3)).toContain("#/scenario/split-brain");
  expect(routesFor(screen?.en.paragraphs[0] ?? "")[0]).toBe(
    `#/scenario/split-brain/${screen?.key}`,
  );
});

test("a lesson is found at the step that matches", () => {
  const step = documents.findLast(
    ({ group, text }) => group === "#/lesson/locks" && text.en.length > 80,
  );
  const lessons = routesFor(step?.text.en.slice(0, 80) ?? "").filter((route) =>
    route.includes("/locks"),
  );
  expect(lessons[0]).toBe(step?.route);
});

test("a lesson's summary does not hide its best step, and no third step is listed", () => {
  const steps = routesFor("avoiding the herd effect").filter((route) => route.includes("/locks/"));
  expect(steps).toEqual(["#/lesson/locks/end", "#/lesson/locks/herd"]);
});

test("a page of the manual is found once, at the section that matches, but never by a solution", () => {
  const found = (query: string) =>
    routesFor(query).filter((route) => route.includes("client-exercises"));
  const section = "#/learn/manual/reference/client-exercises/7-make-a-counter-count-only-once";
  expect(found("increment twice")).toEqual([section]);
  expect(found("不能漏计")).toEqual([section]);
  expect(found("BADVERSION")).toEqual([]);
});

test("every challenge is found by its title in either language", () => {
  for (const { title, address } of CHALLENGES) {
    for (const query of Object.values(title)) expect(routesFor(query), query).toContain(address);
  }
});

test("every classic example has a title and opens a scenario", async () => {
  expect((await loadArticles("examples")).map(({ key }) => key)).toEqual([
    ...EXAMPLE_ROUTES.keys(),
  ]);
  const ids = Array.from(EXAMPLE_ROUTES.values(), (route) => route.split("/")[2] ?? "");
  expect(ids.filter((id) => !findScenario(id))).toEqual([]);
});

test("a query without results gets suggestions that have some", () => {
  expect(routesFor("qorrum")).toEqual([]);
  expect(suggest(index, "qorrum", "en")).toContain("quorum");
  expect(suggest(index, "脑列", "zh-CN")).toContain("脑裂");
  for (const language of ["en", "zh-CN"] as const) {
    const suggestions = suggest(index, "###", language);
    expect(suggestions.filter((term) => routesFor(term).length > 0)).toHaveLength(5);
  }
});

test("a word that no document has is reported, and does not hide the results", () => {
  expect(search(index, "What is a quorum?").unknownWords).toEqual([]);
  expect(search(index, "quorum Xylophone").unknownWords).toEqual(["Xylophone"]);
  expect(routesFor("quorum Xylophone")).toEqual(routesFor("quorum"));
});

test.each([
  "",
  " ",
  "(",
  "[a-",
  "\\",
  ".*",
  "a|b)",
  "{1",
  "$&",
  "😀",
  "-",
  "s",
  "\ud800",
  "constructor",
  "__proto__",
])("the query %j is plain text", (query) => {
  const { terms } = search(index, query);
  expect(splitMatches("a (b) c", terms).join("")).toBe("a (b) c");
  expect(suggest(index, query, "en")).not.toEqual([]);
});

test("an excerpt starts at the match, and synonyms are highlighted", () => {
  const { terms } = search(index, "过半");
  const excerpt = excerptOf("One. Two. A quorum is three. Four. Five.", terms);
  expect(splitMatches(excerpt, terms)).toEqual(["A ", "quorum", " is three. Four."]);
});

test("the end of a paragraph does not count as a sentence", () => {
  const { terms } = search(index, "quorum");
  expect(excerptOf("已经过半。\n可以提交。结束。", terms)).toBe("已经过半。\n可以提交。");
});
