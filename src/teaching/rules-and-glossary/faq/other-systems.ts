import { type TermId, termOf } from "../glossary.ts";
import type { FaqMessages } from "./messages.en.ts";
import type { FaqEntry, QuestionId } from "./patterns.ts";
import { buildDictionary, type DictionaryEntry, tokenize } from "./tokenize.ts";

export interface OtherSystem {
  readonly names: readonly string[];
  /** The glossary terms for a general question. */
  readonly electionTerms: readonly TermId[];
  /** For a question that compares the system with ZooKeeper. */
  readonly comparisonQuestion?: QuestionId;
  /** For a question that names the system and ZooKeeper's epoch. */
  readonly epochQuestion?: QuestionId;
  /** More keywords by glossary term: "replica" in a question about Kafka finds ISR. */
  readonly terms: Partial<Record<TermId, readonly string[]>>;
}

const systems: readonly OtherSystem[] = [
  {
    names: ["kafka"],
    electionTerms: ["controller", "ISR"],
    terms: {
      controller: ["epoch", "split brain", "broker", "master", "脑裂", "腦裂"],
      ISR: ["partition", "partition leader", "replica", "分区", "分區", "副本"],
      PartitionLeaderSelector: ["selector"],
    },
  },
  {
    names: ["kraft", "kafka raft", "kafka without zookeeper"],
    electionTerms: ["KRaft"],
    comparisonQuestion: "zab-raft",
    terms: { KRaft: ["controller", "quorum", "mode", "kafka", "控制器"], ISR: ["partition", "分区", "分區"] },
  },
  {
    names: ["raft", "etcd", "consul"],
    electionTerms: ["candidate"],
    comparisonQuestion: "zab-raft",
    epochQuestion: "epoch-term",
    terms: { candidate: ["term", "log", "任期", "日志", "日誌"], "pre-vote": [] },
  },
  {
    names: ["elasticsearch", "elastic search", "es"],
    electionTerms: ["zen-discovery"],
    terms: {
      "zen-discovery": ["master"],
      minimum_master_nodes: ["quorum", "split brain", "脑裂", "腦裂", "过半", "過半"],
    },
  },
  {
    names: ["curator"],
    electionTerms: ["LeaderLatch", "LeaderSelector"],
    terms: { LeaderLatch: [], LeaderSelector: [] },
  },
];

/** A question about another system on any other topic, such as data loss, gets an answer that is marked as inexact. */
const coveredMeanings: readonly (keyof FaqMessages | TermId)[] = [
  ...(["filler", "what", "how", "why", "when", "who", "differ", "and", "purpose", "needs", "acts"] as const),
  ...(["elects", "joins", "fails", "handles", "prevents"] as const),
  ...(["election", "server", "ensemble", "leader", "follower", "role", "vote", "majority", "split-brain"] as const),
];

/** Matches systems that the glossary does not cover. An answer about ZooKeeper would be wrong for them. */
const uncoveredSystems =
  /\b(?:redis|sentinel|nacos|eureka|hbase|hadoop|hdfs|namenode|yarn|spark|flink|storm|solr|mongo(?:db)?|mysql|mariadb|galera|postgres(?:ql)?|patroni|cassandra|rocketmq|rabbitmq|activemq|pulsar|nats|dubbo|kubernetes|k8s|vault|nomad|cockroach(?:db)?|tidb|tikv|clickhouse|doris|chubby|ceph|akka|hazelcast|ignite|bookkeeper)\b/i;

export function isAboutUncoveredSystem(phrase: string): boolean {
  return uncoveredSystems.test(phrase);
}

export function isOtherSystem(name: string): boolean {
  return systems.some(({ names }) => names.includes(name.trim().toLowerCase()));
}

export function findOtherSystems(phrase: string): readonly OtherSystem[] {
  const names = systems.flatMap((system) => system.names.map((name) => [name, system.electionTerms.join()] as const));
  const named = tokenize(phrase, buildDictionary(names, [])).flatMap(({ meanings }) => [...meanings]);
  return systems.filter(({ electionTerms }) => named.includes(electionTerms.join()));
}

/** The systems that have this glossary term. Empty for a term of ZooKeeper. */
export function findSystemsOfTerm(id: TermId): readonly OtherSystem[] {
  const owners = systems.filter(({ terms }) => Object.hasOwn(terms, id));
  // The other terms are shown by a run such as `simulate raft-stale-leader`.
  return owners.length > 0 ? owners : findOtherSystems(termOf(id).run);
}

/**
 * Returns undefined if the question is not covered. `termNames` are the names of all glossary terms, and `others` the
 * rest of the vocabulary.
 */
export function answerSystemQuestion(
  asked: readonly OtherSystem[],
  phrase: string,
  termNames: readonly DictionaryEntry[],
  others: readonly DictionaryEntry[],
): FaqEntry | undefined {
  const terms = Object.assign({}, ...asked.map((system) => system.terms)) as OtherSystem["terms"];
  const own: DictionaryEntry[] = [
    ...asked.flatMap(({ names }) => names.map((name) => [name, "filler"] as const)),
    ...["zookeeper", "zk", "zab", "paxos"].map((name) => [name, "Zab"] as const),
    ...termNames.filter(([, id]) => Object.hasOwn(terms, id)),
    ...Object.entries(terms).flatMap(([id, words = []]) => words.map((word) => [word, id] as const)),
  ];
  const words = tokenize(phrase, buildDictionary(own, others));
  const means = (ids: readonly string[]) => words.filter((word) => ids.some((id) => word.meanings.has(id)));
  const ids = Object.keys(terms);
  const versions = words.filter(({ text }) => /^\d/.test(text));
  const covers = (more: readonly string[]) =>
    new Set([...means([...coveredMeanings, ...ids, "Zab", ...more]), ...versions]).size === words.length;
  const epochQuestion = asked.length === 1 ? asked[0]?.epochQuestion : undefined;
  if (epochQuestion && means(["epoch"]).length > 0 && covers(["epoch", "same"])) return { question: epochQuestion };
  if (!covers([])) return undefined;
  const named = ids.filter((id) => means([id]).length > 0);
  // "How is this different from Raft?" need not name ZooKeeper.
  const impliesZab =
    asked.length === 1 &&
    asked[0]?.comparisonQuestion !== undefined &&
    named.length === 0 &&
    means(["differ"]).length > 0;
  const isCompared = impliesZab || (means(["Zab"]).length > 0 && means(["differ", "and"]).length > 0);
  const question = isCompared
    ? asked.find(({ comparisonQuestion }) => comparisonQuestion !== undefined)?.comparisonQuestion
    : undefined;
  return {
    terms: [
      ...(isCompared ? ["Zab"] : []),
      ...(named.length > 0 ? named : asked.flatMap(({ electionTerms }) => electionTerms)),
    ],
    ...(question && { question }),
  };
}
