import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { lookUpTerm } from "../look-up-term.ts";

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

test.each(["ISR", "KRaft"])("%s says that Kafka picks a leader in the order of the assigned replicas", async (term) => {
  const [entry] = (await lookUpTerm(term)).terms;
  expect(`${entry?.text} ${entry?.not}`).toMatch(/first (of the partition's )?assigned replicas? that is live/);
});
