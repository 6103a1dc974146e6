import { describe, expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import { widthOf } from "../../../src/core/render/text-width.ts";
import { terms } from "../../../src/teaching/rules-and-glossary/glossary.ts";
import { allMyths } from "../../../src/teaching/rules-and-glossary/myths.ts";
import { argumentsOf, run } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";
import { lookUpTerm } from "./look-up-term.ts";

/** Other names for each glossary term, in English, Java identifiers and Chinese. */
const synonymsByTerm: Record<string, readonly string[]> = {
  election: ["leader election", "选举", "選舉", "选主", "竞选"],
  recovery: ["崩溃恢复", "崩潰恢復", "crash recovery"],
  broadcast: ["消息广播", "提案"],
  "two-phase-commit": ["2PC", "两阶段提交", "兩階段提交"],
  ports: ["2888", "3888", "端口", "选举端口"],
  partition: ["network partition", "网络分区", "CAP", "一致性"],
  electionEpoch: ["n.round", "logicalclock", "Logical-Clock", "选举轮次", "選舉輪次", "逻辑时钟", "election epoch"],
  NEWLEADER: ["newleader"],
  UPTODATE: ["uptodate"],
  recvset: ["RecvSet", "归档", "歸檔"],
  outofelection: ["outOfElection"],
  "herd-effect": ["惊群", "驚群", "羊群效应", "thundering herd"],
  "split-brain": ["脑裂", "腦裂", "split brain"],
  queueSendMap: ["queuesendmap", "lastMessageSent"],
  "external-vote": ["外部投票", "external vote"],
  "internal-vote": ["内部投票", "內部投票"],
  leader: ["群首", "领导者", "主"],
  follower: ["跟随者", "追随者", "追隨者"],
  majority: ["quorum", "过半", "過半", "more than half"],
  pk: ["PK", "胜出"],
  sid: ["myid", "server id", "服务器 ID", "nodeid", "NodeId"],
  zxid: ["数据ID", "数据 ID", "資料ID"],
  state: ["ServerState"],
  LeaderLatch: ["CloseMode", "hasLeadership()", "NOTIFY_LEADER"],
  LeaderSelector: ["takeLeadership", "autoRequeue"],
  PartitionLeaderSelector: [
    "NoOpLeaderSelector",
    "ControlledShutdownLeaderSelector",
    "NoOpLeader",
    "offlinepartitionleader",
    "ReassignedPartitionLeader",
    "PreferredReplicaPartitionLeader",
    "ControlledShutdownLeader",
    "偏愛分割槽",
  ],
};

test.each(Object.entries(synonymsByTerm))("%s is found by every name", async (id, names) => {
  for (const name of [id, ...names]) {
    const { terms: found } = await lookUpTerm(name);
    expect(
      found.map((entry) => entry.id),
      name,
    ).toEqual([id]);
  }
});

test.each(["epoch", "What is an epoch?", "什么是纪元"])(
  "%s gets the definition before the four kinds",
  async (phrase) => {
    expect((await run(["rules", phrase])).out).toMatch(/^epoch\n +one leader's time in office.*Four kinds of epoch/s);
  },
);

test.each(["届数", "屆數", "紀元", "任期編號", "週期"])("%s is another word for epoch", async (name) => {
  expect((await run(["rules", name])).out).toBe((await run(["rules", "epoch"])).out);
});

/** Phrases from articles and source code, each with the id of the term that it must find. */
const phrases: Record<string, string> = {
  "sid (myid)": "sid",
  "how does leader election work": "election",
  "how is a leader elected": "election",
  什么是脑裂: "split-brain",
  过半机制: "majority",
  "election epoch, logical clock": "electionEpoch",
  "round (of an exchange)": "round",
  "to beat (PK)": "pk",
  "leader / follower / observer": "leader",
  "事务 ID(zxid)": "zxid",
  "选举轮次(electionEpoch)": "electionEpoch",
  "腦裂 / 羊群效應": "split-brain",
  "enum QuorumPeer#ServerState": "state",
  "new LeaderLatch(client, latchPath)": "LeaderLatch",
};

test.each(Object.entries(phrases))("the phrase %s finds its term", async (phrase, id) => {
  expect((await lookUpTerm(phrase)).terms[0]?.id).toBe(id);
});

test("search keywords of a term are not listed as its synonyms", async () => {
  const also = async (term: string) =>
    /^ {2}也叫 +(.*)/m.exec((await run(["rules", term, "--lang", "zh-CN"])).out)?.[1];
  expect(await also("ZAB")).toBe("ZAB protocol、ZooKeeper atomic broadcast");
  expect(await also("候选者")).toBe("候选人");
  expect(await also("脑裂")).toBe("双主");
  expect(await also("崩溃恢复")).toBe("crash recovery、recovery mode、恢复模式");
});

describe.each(languages)("in %s", (lang) => {
  // A typed --lang would be repeated in each command, and a command is never wrapped.
  const env = { LANG: lang };

  test("every term has a definition that fits 80 columns", async () => {
    for (const id of Object.keys(terms)) {
      const { terms: found } = await lookUpTerm(id, lang);
      expect(found[0]?.text.length, id).toBeGreaterThan(3);
      const { out } = await run(["rules", id], { env });
      for (const line of out.split("\n")) expect(widthOf(line), line).toBeLessThanOrEqual(80);
    }
  });

  test("the myths and the source tour fit 80 columns", async () => {
    for (const option of ["--myths", "--source"]) {
      const { code, out } = await run(["rules", option], { env });
      expect(code).toBe(0);
      for (const line of out.split("\n")) expect(widthOf(line), line).toBeLessThanOrEqual(80);
    }
  });
});

slowTest("every suggested command runs", async () => {
  const runs = [...Object.values(terms), ...allMyths].map((one) => one.run);
  for (const command of new Set(runs)) {
    expect(await run(argumentsOf(`zk-elect ${command}`)), command).toMatchObject({ code: 0 });
  }
});

test.each(["en", "zh-CN", "zh-TW"])("rules glossary lists terms that can be looked up, in %s", async (language) => {
  const call = (...words: string[]) => run(["rules", ...words, "--lang", language]);
  const { terms } = JSON.parse((await call("glossary", "--json")).out) as { terms: { term: string }[] };
  expect(terms.length).toBeGreaterThan(70);
  const { out } = await call("glossary");
  for (const { term } of terms) {
    expect(out).toContain(term);
    expect((await call(term)).code, term).toBe(0);
  }
});

test("a term prints only its own entries, under any of its names", async () => {
  const { out } = await run(["rules", "epoch"]);
  expect(out).toMatch(
    /\nFour kinds of epoch .*\n {2}acceptedEpoch .*\n {2}currentEpoch .*\n {2}peerEpoch .*\n {2}electionEpoch /,
  );
  expect(out).not.toContain("Why more than half?");
  const names = [
    ["quorum", "majority", "过半"],
    ["electionEpoch", "n.round", "选举轮次", "LogicalClock"],
    ["split-brain", "脑裂", "双主"],
    ["majority", "半数机制", "过半机制", "容错能力", "n/2+1"],
    ["pk", "比较规则", "tie-breaker"],
    ["follower", "slave", "从节点"],
    ["epoch", "任期", "任期编号", "纪元", "週期"],
  ];
  for (const [first = "", ...others] of names) {
    const { code, out: same } = await run(["rules", first]);
    expect(code).toBe(0);
    for (const name of others) expect(await run(["rules", name])).toMatchObject({ out: same });
  }
  const { rules, questions } = JSON.parse((await run(["rules", "quorum", "--json"])).out);
  expect([...rules, ...questions].map(({ id }) => id)).toEqual(["majority", "majority"]);
});
