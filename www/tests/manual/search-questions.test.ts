// Questions as learners type them. They are model-written, and worded unlike those in questions.txt.
import { expect, test } from "vitest";

import { search } from "../../src/manual/search/search";
import { loadIndex } from "../../src/manual/search/search-index";

const index = await loadIndex();

/** A question, and a part of the route that answers it. */
const ANSWERS = [
  ["What happens if the leader crashes?", "lesson/uncommitted/end"],
  ["why odd number of nodes", "lesson/majority/every-size"],
  ["Can someone explain in layman's terms what ZooKeeper actually does?", "why-zookeeper/end"],
  ["How many failures can a 7-node ensemble survive?", "ensemble/end"],
  ["Is it a good idea to stretch one ensemble over 2 AWS regions?", "three-data-centers"],
  ["Ephemeral node still exists after I killed my process", "sessions/end"],
  ["Could two processes end up owning the same lock after a long GC?", "lesson/fencing"],
  ["Why does write performance drop as you add nodes?", "observers/measured"],
  ["Can Paxos get into an infinite loop?", "livelock"],
  ["Could two proposers keep going forever?", "livelock"],
  ["Why does the leader election take so much time?", "failover"],
  ["选举为什么这么久", "failover"],
  ["Can I set the same watch twice?", "duplicate-watches"],
  ["Isn't ZAB just two phase commit?", "write-path/two-phase"],
  ["Are reads served by the leader or by any node?", "stale-reads/lagging-read"],
  ["How should I handle the CONNECTION_LOSS error?", "lost-answer/end"],
  ["Can I put a 10MB blob in a node?", "size-limit"],
  ["How to find out which zookeeper is the leader?", "running/states"],
  ["Cannot open channel to 2 at election address /10.0.0.2:3888", "cannot-open-channel"],
  ["三台机器挂掉一台，集群还能工作吗？挂掉两台呢？", "ensemble/write-without-one"],
  ["leader挂了之后zk怎么办", "leader-crashes/looking"],
  ["12. ZAB 和 Paxos 算法的联系与区别？", "paxos-and-zab/end"],
  ["假设有5台服务器，id从1到5，依序启动，谁会成为leader", "startup-election"],
  ["选举完成之后，Learner是怎么跟Leader对齐数据的？", "catching-up/end"],
  ["zk的数据是放内存还是放磁盘的？重启后还有吗", "disks/restarted"],
  ["注册中心挂了，consumer还能不能调用provider？", "recipes/outage"],
  ["临时节点下面能不能再建节点", "lesson/sessions"],
  ["子节点的数据变了，父节点的watcher能收到吗", "watches/child-data"],
  ["為什麼叢集的伺服器數量建議是奇數？", "majority/every-size"],
  ["分散式鎖怎麼實作", "locks/end"],
  ["滴答", "glossary/tick"],
  ["偏序", "lesson/paxos-and-zab"],
  ["等待无关", "slow-client"],
  ["变更投票", "leader-election/better-vote"],
  ["统计投票", "leader-election/two-votes"],
  ["接收者", "glossary/acceptor"],
  ["故障切换是怎么做的", "leader-crashes"],
  ["连接中断以后要自己重建临时节点吗", "sessions/register-again"],
  ["子节点太多会有什么后果", "lost-answer/too-large"],
  ["Our majority is gone for good. How can we recover?", "when-most-servers-are-lost"],
  ["How are diverged replicas reconciled?", "lesson/catching-up"],
  ["生成快照的时候写入会被阻塞吗", "disks/fuzzy"],
  ["Which limitation does a watcher have?", "watches/end"],
  ["审计日志怎么开启", "configuration/the-audit-log"],
  ["哪些证书会被信任", "security/which-certificates-are-trusted"],
  ["域名解析很慢怎么办", "the-name-service-is-slow-or-down"],
  ["怎么设置超级管理员", "configuration/the-super-user"],
  ["服务器起不来", "operations/recovery"],
  ["能用硬链接做备份吗", "migration/with-hard-links"],
  ["怎么做压力测试", "performance/benchmarking"],
  ["No leader gets elected because initLimit is too low", "catching-up/ready"],
  ["How do I scale the ensemble up or down?", "reconfig"],
  ["Does a three-pod deployment come back by itself after two pods are deleted?", "last-server"],
  ["I terminated two of my three instances. Does the cluster heal on its own?", "last-server"],
  ["会话超时只有5秒，服务器停了10分钟，为什么会话还能恢复？", "sessions/kept"],
  ["Why is my session still valid after the cluster was off for an hour?", "sessions/kept"],
  ["How do I remove a server?", "reconfig/membership"],
  ["部署实验室", "sharing/host-the-lab"],
  ["单文件版", "sharing/zablab-in-one-file"],
];

test.each(ANSWERS)("%s finds %s among the first three results", (question, answer) => {
  const routes = search(index, question).documents.map(({ route }) => route);
  expect(routes.slice(0, 3)).toContainEqual(expect.stringContaining(answer));
});

test.each([
  ["Is leader election the same as bully?", "leader-election/names"],
  ["Can a queue get too full?", "bounded-queue"],
  ["Can the sequence number of a sequential znode wrap around?", "sequence-overflow"],
])("%s finds %s before the pages on its topic", (question, answer) => {
  expect(search(index, question).documents[0]?.route).toContain(answer);
});

test.each([
  ["leader election", "#/lesson/leader-election"],
  ["Leader选举", "#/lesson/leader-election"],
  ["Split brain", "#/scenario/split-brain"],
  ["脑裂", "#/scenario/split-brain"],
  ["sessions", "#/lesson/sessions"],
  ["分布式锁", "#/lesson/locks"],
])("the subject %s opens at the start of %s", (name, route) => {
  expect(search(index, name).documents[0]?.route).toBe(route);
});
