import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { lookUpTerm } from "../look-up-term.ts";

test.each([
  "Why does server 3 lead when a 5-node cluster first starts up?",
  "Can I lose data in a 3 node cluster?",
  "5台服务器的集群启动时为什么3号是leader",
])("a server count does not select the entries about the quorum: %s", async (phrase) => {
  const found = await lookUpTerm(phrase);
  expect(found).not.toHaveProperty("counted");
  expect(found.questions.filter(({ id }) => id === "odd" || id === "service")).toEqual([]);
});

test("a computed answer to a question with unknown words is only the nearest match", async () => {
  const found = await lookUpTerm("What happens to writes in flight when the leader of 5 servers crashes?");
  expect(found).toHaveProperty("nearest", true);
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

test.each(questionsWithCounts)(
  "%s: the answer is computed from the numbers in the question",
  async (answer, ...phrases) => {
    for (const phrase of phrases)
      expect((await run(["rules", phrase])).out.split(/ {2}zk-elect|\n/)[0], phrase).toBe(answer);
  },
);

test("no quorum is computed from numbers that are not counts of equally weighted voters", async () => {
  for (const phrase of [
    "Why did server 3 not win?",
    "为什么要等200ms",
    "3 servers and 2 observers: how many may fail?",
  ]) {
    expect((await lookUpTerm(phrase)) as object, phrase).not.toHaveProperty("counted");
  }
});
