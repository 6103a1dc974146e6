import { describe, expect, test } from "vitest";
import { languages } from "../../../../src/core/messages/languages.ts";
import { widthOf } from "../../../../src/core/render/text-width.ts";
import { terms } from "../../../../src/teaching/rules-and-glossary/glossary.ts";
import { allMyths } from "../../../../src/teaching/rules-and-glossary/myths.ts";
import { argumentsOf, run, runAndGetErrors } from "../../../cli/fake-io.ts";
import { sample, slowTest } from "../../../support/tiers.ts";

interface LookupResult {
  terms: { id: string; text: string; not?: string; command: string }[];
  myths: { id: string; command: string }[];
  questions: { id: string }[];
  related?: { heading: string; command: string }[];
}

async function lookUpTerm(term: string, lang = "en"): Promise<LookupResult> {
  const { code, out, err } = await run(["rules", term, "--json", "--lang", lang]);
  expect({ code, err }, term).toEqual({ code: 0, err: "" });
  return JSON.parse(out) as LookupResult;
}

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

test.each([
  "epoch",
  "What is an epoch?",
  "什么是纪元",
])("%s gets the definition before the four kinds", async (phrase) => {
  expect((await run(["rules", phrase])).out).toMatch(/^epoch\n +one leader's time in office.*Four kinds of epoch/s);
});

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

/** Free-form questions, grouped by the id of the question on the rules page that answers them. */
const questionsByEntry: Record<string, readonly string[]> = {
  service: [
    "宕机两台还能不能用",
    "最多宕机几台",
    "五台掛了三台會怎樣",
    "4 台里坏了 1 台还能写吗",
    "how many servers can fail",
    "what happens when the leader fails?",
    "does it work with 2 of 5 servers down",
  ],
  odd: ["4 台和 5 台的区别", "4台", "偶数", "为什么是奇数", "why odd", "even", "how many nodes do I need"],
  winner: [
    "服务器4为什么不是leader",
    "why did server 5 not win",
    "谁会当选",
    "which server becomes the leader?",
    "what if two servers have the same zxid",
    "zxid 相同怎么办",
  ],
  "epoch-use": ["epoch 有什么用", "what is the epoch for?", "why do I need epochs"],
  "split-brain": [
    "會有兩個 leader 嗎",
    "can there be two leaders",
    "会同时存在两个 leader 吗",
    "Can the old leader still accept writes?",
    "旧 leader 还能写吗",
  ],
  disks: ["can I lose data", "写入会丢吗"],
  majority: ["为什么要过半", "why a quorum?", "how many votes are needed"],
  duration: [
    "How long does leader election take?",
    "选举需要多长时间",
    "how long",
    "Leader 宕机后多久恢复",
    "How long until clients can write again?",
    "how many seconds does an election take",
  ],
  when: [
    "What triggers a leader election?",
    "哪些情况会导致ZAB进入恢复模式并选取新的Leader?",
    "选举触发条件",
    "follower 宕机会触发选举吗",
    "follower 宕机会重新选举吗",
    "Does a follower failure start an election?",
    "follower 重启后会触发选举吗",
    "What triggers an election?",
    "What can trigger an election?",
    "Does a follower crash trigger an election?",
  ],
  "why-leader": [
    "集群中为什么要有主节点？",
    "20、分布式集群中为什么会有 Master？",
    "Why does ZooKeeper need a leader?",
  ],
  "first-start": ["全新启动和运行期间的选举有什么不同", "How does the first election differ from later ones?"],
  "epoch-change": ["epoch 什么时候递增", "When is the epoch incremented?"],
  "self-vote": ["Why does each server first vote for itself?", "Why do servers vote for themselves?", "为什么先投自己"],
  "epoch-term": [
    "Is an epoch the same as a term in Raft?",
    "How does an epoch compare with Raft's term?",
    "What is the difference between an epoch and a term?",
    "epoch 和 Raft 的 term 有什么区别？",
    "epoch和raft的任期一样吗",
  ],
  tie: ["what breaks a tie", "what if there is a split vote?", "平票了怎么办"],
  during: ["What if a node dies during the election?", "选举过程中又挂了一台怎么办"],
  noticed: ["How do followers detect that the leader has crashed?", "follower 怎么知道 leader 挂了"],
  "for-clients": ["What happens to clients during the election?", "客户端怎么找到新 leader"],
  consistency: ["Is ZooKeeper linearizable?", "会读到旧数据吗"],
  older: ["Can a node with an older zxid win?", "数据落后的服务器能成为 leader 吗"],
  choose: ["Can I force a specific node to be leader?", "能不能手动指定 leader"],
  "who-leads": ["How can I check which node is the leader?", "如何查看 zookeeper 谁是 leader"],
  requests: ["Can followers handle write requests?", "写请求发给 follower 会怎样"],
  "more-servers": ["Do more nodes improve performance?", "节点越多性能越好吗"],
  "two-sites": ["How to deploy across two data centers?", "双机房怎么部署"],
  grow: ["How do I add a server to the ensemble?", "集群怎么扩容"],
  uneven: [
    "6 servers and 3 observers, how many may fail?",
    "What if an observer fails?",
    "有 2 台观察者的集群最多宕机几台",
    "how many servers are needed with weights",
    "4 台服务器加 1 台观察者，挂了 2 台还能用吗",
  ],
  "same-id": ["What if two servers have the same myid?", "myid 重复了会怎样"],
  "minority-reads": [
    "Can clients read without a quorum?",
    "Can I still read when the quorum is lost?",
    "Does the minority serve reads?",
    "不过半时，客户端还能读吗？",
    "过半节点挂了还能读吗",
    "少数派能读数据吗",
  ],
  "later-vote": [
    "What happens when a vote from a later election arrives?",
    "What if a server receives a higher electionEpoch?",
    "What if a notification has a higher round?",
    "收到选举轮次更大的选票会怎样？",
    "对方的逻辑时钟比自己大怎么办",
  ],
  "quorum-gone": [
    "What can be done if the quorum is gone for good?",
    "How do I recover from quorum loss?",
    "2 of 3 servers are permanently lost",
    "过半的服务器再也无法恢复，怎么办？",
    "过半节点永久损坏怎么恢复",
  ],
  kept: ["What happens to uncommitted proposals after the leader crashes?", "未提交的提案怎么处理"],
};

test.each(Object.entries(questionsByEntry))("the entry %s is found by reworded questions", async (id, phrases) => {
  for (const phrase of phrases) {
    const { code, out } = await run(["rules", phrase, "--json"]);
    expect(code, phrase).toBe(0);
    const { questions, misunderstandings } = JSON.parse(out) as Record<string, { id: string }[]>;
    expect(
      questions?.map((one) => one.id),
      phrase,
    ).toEqual([id]);
    if (id === "odd") expect(misunderstandings?.map((one) => one.id)).toEqual(["even-number"]);
  }
});

/** Questions from interviews and courses. Each row starts with the ids of the terms that answer them. */
const questionsAboutTerms: readonly (readonly [ids: string, ...phrases: readonly string[]])[] = [
  ["election", "选举规则", "选举流程", "zookeeper 选举机制", "投票机制", "5台服务器如何选出leader"],
  ["election", "How does ZooKeeper elect a leader?", "leader 挂了以后如何重新选举"],
  ["observer", "Observer 参与选举吗？", "Can an observer become leader?"],
  ["split-brain", "zookeeper 如何防止脑裂？", "How does ZooKeeper prevent split brain?"],
  ["state", "Zookeeper 下 Server 工作状态有哪些?", "What states can a server be in?"],
  ["role", "服务器角色"],
  ["partition", "zookeeper是cp还是ap?", "What happens during a network partition?", "CAP theorem"],
  ["Zab", "ZAB 和 Paxos 算法的联系与区别？", "Does ZooKeeper use Paxos?"],
  ["FastLeaderElection", "fast paxos", "Zk的选举算法有两种：basic paxos 和 fast paxos，默认 fast paxos"],
  ["sid", "What is the myid file used for?"],
  ["follower observer", "What is the difference between a follower and an observer?", "learner"],
  ["notTimeout tickTime session", "timeout", "超时"],
  ["finalizeWait", "为什么要等200ms", "Why does it wait 200 ms?", "为什么达到半数还要等待"],
  ["ports", "Why 2888 and 3888?", "三个端口分别有什么用", "2181 2888 3888 区别"],
  ["participant", "Who votes?", "谁可以投票"],
  ["pk", "When does a server change its vote?", "How are ties broken?"],
];

test.each(questionsAboutTerms)("%s is recognized as the subject of a question", async (ids, ...phrases) => {
  for (const phrase of phrases) {
    const { terms: found } = await lookUpTerm(phrase);
    expect(found.map(({ id }) => id).join(" "), phrase).toBe(ids);
  }
});

/** Questions, grouped by the id of the common misunderstanding that answers them. */
const questionsByMisunderstanding: Record<string, readonly string[]> = {
  "second-to-start": [
    "second server",
    "第二台启动的服务器",
    "Does the order of startup matter?",
    "启动顺序影响选举结果吗",
  ],
  "two-at-least": [
    "What is the minimum number of servers?",
    "Is one server enough?",
    "最少需要几台服务器",
    "两台服务器可以吗",
  ],
  "late-takeover": [
    "老 leader 恢复后还是 leader 吗",
    "does the old leader come back",
    "旧 leader 恢复后会怎样",
    "Can a new server with newer data take over?",
    "新节点 zxid 更大会成为 leader 吗",
  ],
  "largest-sid": ["myid 大的优先吗", "Does the highest myid always win?"],
};

test.each(
  Object.entries(questionsByMisunderstanding),
)("the answer %s is found by reworded questions", async (id, phrases) => {
  for (const phrase of phrases) {
    const { code, out } = await run(["rules", phrase, "--json"]);
    expect(code, phrase).toBe(0);
    const { misunderstandings = [], myths = [] } = JSON.parse(out) as Record<string, { id: string }[]>;
    expect(
      [...misunderstandings, ...myths].map((one) => one.id),
      phrase,
    ).toEqual([id]);
  }
});

/** Questions about systems other than ZooKeeper. Each row starts with the ids of the terms that answer them. */
const questionsAboutOtherSystems: readonly (readonly [ids: string, ...phrases: readonly string[]])[] = [
  ["controller ISR", "Kafka", "Kafka leader election", "How does Kafka elect a leader?", "kafka 选主"],
  ["ISR", "Kafka partition leader election", "kafka 分区 leader 选举", "What is the ISR in Kafka?"],
  ["controller", "kafka controller election", "Kafka split brain", "Kafka 控制器怎么选出来"],
  ["KRaft", "KRaft", "KRaft quorum", "KRaft controller", "What is Kafka Raft?"],
  ["zen-discovery", "es 选主", "Elasticsearch master election", "How does Elasticsearch elect its master?"],
  ["minimum_master_nodes", "ES 脑裂", "Elasticsearch quorum"],
  ["candidate", "Raft", "raft leader election", "etcd 选举", "Raft quorum"],
  ["LeaderLatch LeaderSelector", "Curator leader election"],
  ["Zab candidate", "Zab vs Raft", "zookeeper 和 etcd 的区别"],
];

test.each(questionsAboutOtherSystems)("%s is found by a question about another system", async (ids, ...phrases) => {
  for (const phrase of phrases) {
    const { terms: found } = await lookUpTerm(phrase);
    expect(found.map(({ id }) => id).join(" "), phrase).toBe(ids);
  }
});

test("gives no answer about unknown systems, or unknown aspects of known systems", async () => {
  const unknown = [
    "redis sentinel leader election",
    "nacos 选举",
    "HBase master election",
    "How many servers of etcd and redis?",
  ];
  for (const phrase of unknown) expect(await run(["rules", phrase]), phrase).toMatchObject({ code: 2, out: "" });
});

test("a common misunderstanding can answer a question", async () => {
  for (const phrase of ["reads", "read only", "Can clients read during an election?"]) {
    expect((await lookUpTerm(phrase)).myths.map(({ id }) => id)).toEqual(["read-only"]);
  }
  expect((await run(["rules", "lowest sequence number"])).out).toContain(
    "The server with the lowest znode number leads.",
  );
});

test.each([
  ["how do I restart the leader", "leader"],
  ["怎么重启 leader", "leader"],
  ["How long does a session last?", "session"],
  ["Does leader election use TCP or UDP?", "election"],
  ["How long does Kafka elect?", "controller"],
  ["4台和3台哪个更可靠", "server"],
])("%s has no sure answer, and gets at most three titles, among them that of %s", async (phrase, id) => {
  const { out, code } = await run(["rules", phrase]);
  expect([code, out.split("\n")[0]]).toEqual([0, "No sure answer. One of these may be your question"]);
  const titles = out.match(/zk-elect rules \S+/g) ?? [];
  expect(titles).toContain(`zk-elect rules ${id}`);
  expect(titles.length).toBeLessThanOrEqual(3);

  const found = JSON.parse((await run(["rules", phrase, "--json"])).out);
  const answered = [found.terms, found.questions, found.misunderstandings, found.myths].flat();
  expect(found.nearest).toBe(true);
  expect(answered.map((entry) => `zk-elect rules ${entry.id}`)).toContain(found.related[0].command);
  expect((await lookUpTerm("What is a session?")) as object).not.toHaveProperty("nearest");
});

test("the answer to a question starts with the heading of its entry, and ends with two other matches", async () => {
  const { out } = await run(["rules", "How long does failover take with 5 servers?"]);
  expect(out).toMatch(/^Best match:\n\nHow long does an election take\?/);
  expect(out).toMatch(/\nOther matches\n(?: {2}.+\n {2}zk-elect rules \S+\n){2}$/);
});

test.each(sample(languages, 1))("in %s, each other match names a command that shows its heading", async (lang) => {
  const matches = new Map<string, string>();
  for (const phrase of [questionsByEntry, questionsByMisunderstanding].flatMap((table) =>
    Object.values(table).flat(),
  )) {
    for (const { command, heading } of (await lookUpTerm(phrase, lang)).related ?? []) matches.set(command, heading);
  }
  expect(matches.size).toBeGreaterThan(20);
  for (const [command, heading] of matches) {
    const { out } = await run([...argumentsOf(command), "--lang", lang]);
    expect(out, command).toContain(heading.replace(/^.*["“「](.*)["”」].*$/, "$1"));
  }
});

test("a question about reads without a leader is not answered with the normal case", async () => {
  const { myths } = await lookUpTerm("Can a follower serve reads when there is no leader?");
  expect(myths.map(({ id }) => id)).toEqual(["read-only"]);
});

test.each([
  "Why does server 3 lead when a 5-node cluster first starts up?",
  "Can I lose data in a 3 node cluster?",
  "5台服务器的集群启动时为什么3号是leader",
])("a server count does not select the entries about the quorum: %s", async (phrase) => {
  const found = await lookUpTerm(phrase);
  expect(found).not.toHaveProperty("counted");
  expect(found.questions.filter(({ id }) => id === "odd" || id === "service")).toEqual([]);
});

test.each([
  "Why does S3 lead and not S5?",
  "Why does server 3 lead when a 5-node cluster first starts up?",
  "Why does the third server become leader instead of the fifth?",
  "Servers start one by one. Who wins?",
  "为什么启动5台是3号当选而不是5号",
  "5台服务器依次启动，为什么服务器3是leader",
  "為什麼是3號當選而不是5號",
])("the articles' question about S3 and S5 has an exact answer: %s", async (phrase) => {
  const found = await lookUpTerm(phrase);
  expect(found.questions.map(({ id }) => id)).toEqual(["start-order"]);
  expect(found).not.toHaveProperty("nearest");
});

test("a question about other servers gets the general answer", async () => {
  expect((await lookUpTerm("Why does S2 win and not S4?")).questions.map(({ id }) => id)).toEqual(["winner"]);
});

test("a computed answer to a question with unknown words is only the nearest match", async () => {
  const found = await lookUpTerm("What happens to writes in flight when the leader of 5 servers crashes?");
  expect(found).toHaveProperty("nearest", true);
});

test.each(["ISR", "KRaft"])("%s says that Kafka picks a leader in the order of the assigned replicas", async (term) => {
  const [entry] = (await lookUpTerm(term)).terms;
  expect(`${entry?.text} ${entry?.not}`).toMatch(/first (of the partition's )?assigned replicas? that is live/);
});

test("a question without any known term is rejected", async () => {
  for (const phrase of ["zookeeper 怎么实现分布式锁", "How do I install Java?"]) {
    expect(await run(["rules", phrase]), phrase).toMatchObject({ code: 2, out: "" });
  }
});

/** Questions that contain server counts. Each row starts with the answer that must be calculated from them. */
const questionsWithCounts: readonly (readonly [answer: string, ...phrases: readonly string[]])[] = [
  [
    "With 7 servers, 4 must be up and 3 may fail",
    "how many of 7 servers may fail?",
    "7 台最多挂几台",
    "What is the quorum of a seven-node ensemble?",
  ],
  [
    "With 3 of 5 servers down, there is no leader and no service",
    "5台挂了3台还能选举吗",
    "Does it work with 3 of 5 nodes down?",
    "I have 5 servers and only 2 are left, does it work?",
  ],
  [
    "With 1 of 4 servers down, the others keep working",
    "4 servers, one crashes: is there still a leader?",
    "四台宕机一台还能用吗",
  ],
  ["Two servers work only while both are up", "Can ZooKeeper run with 2 servers?", "两台服务器可以吗"],
  [
    "You need 7 servers to survive 3 failures",
    "How many servers do I need to tolerate 3 failures?",
    "容忍 3 台宕机需要几台",
  ],
];

test.each(
  questionsWithCounts,
)("%s: the answer is computed from the numbers in the question", async (answer, ...phrases) => {
  for (const phrase of phrases)
    expect((await run(["rules", phrase])).out.split(/ {2}zk-elect|\n/)[0], phrase).toBe(answer);
});

test("no quorum is computed from numbers that are not counts of equally weighted voters", async () => {
  for (const phrase of [
    "Why did server 3 not win?",
    "为什么要等200ms",
    "3 servers and 2 observers: how many may fail?",
  ]) {
    expect((await lookUpTerm(phrase)) as object, phrase).not.toHaveProperty("counted");
  }
});

test("search keywords of a term are not listed as its synonyms", async () => {
  const also = async (term: string) =>
    /^ {2}也叫 +(.*)/m.exec((await run(["rules", term, "--lang", "zh-CN"])).out)?.[1];
  expect(await also("ZAB")).toBe("ZAB protocol、ZooKeeper atomic broadcast");
  expect(await also("候选者")).toBe("候选人");
  expect(await also("脑裂")).toBe("双主");
  expect(await also("崩溃恢复")).toBe("crash recovery、recovery mode、恢复模式");
});

/** Names from ZooKeeper's source that articles mention. They are not in the glossary, but in `rules --source`. */
const sourceTourNames = [
  "QuorumPeerMain",
  "initializeAndRun",
  "isDistributed",
  "runFromConfig",
  "loadDataBase",
  "cnxnFactory",
  "startLeaderElection",
  "createElectionAlgorithm",
  "makeLEStrategy",
  "setCurrentVote",
  "lookForLeader",
  "ReadOnlyZooKeeperServer",
  "LeaderZooKeeperServer",
  "makeLeader",
  "followLeader",
  "observeLeader",
  "setLeader",
  "quorumPeer.start()",
  "cnxnFactory.start()",
  "super.start()",
  "setCurrentVote(makeLEStrategy().lookForLeader())",
  "new LeaderZooKeeperServer().lead()",
  "args.length == 1 && config.isDistributed()",
  "getVoteTracker",
  "haveDelivered",
  "totalOrderPredicate()",
  "updateProposal",
  "checkLeader",
  "validVoter",
];

test.each(sourceTourNames)("%s is found in the source tour", async (name) => {
  const { code, out } = await run(["rules", name]);
  expect(code).toBe(0);
  const whole = (await run(["rules", "--source"])).out;
  const packed = (text: string) => text.replace(/\s/g, "");
  expect(packed(whole)).toContain(packed(out.split("\n").slice(1, 3).join("")));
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

test("a term given as a scenario name gets a pointer to rules", async () => {
  for (const command of ["explain", "simulate"]) {
    expect(await runAndGetErrors([command, "recvset"])).toEqual([
      'no scenario or file "recvset"; to look up this term, run: zk-elect rules recvset',
    ]);
  }
});

test("a term, --myths and --source cannot be combined", async () => {
  expect(await runAndGetErrors(["rules", "epoch", "--myths"])).toEqual(["--myths: this cannot be used with epoch"]);
  expect(await runAndGetErrors(["rules", "--source", "--myths"])).toEqual([
    "--source: this cannot be used with --myths",
  ]);
});
