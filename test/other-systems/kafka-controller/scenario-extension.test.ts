/** Tests the defaults and the validation of Kafka's scenario options and commands. */

import { expect, test } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import { kafkaControllerExtension } from "../../../src/other-systems/kafka-controller/options.ts";
import { readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { clusterOf } from "./run.ts";

const cluster = clusterOf([8, 8, 7], [], 2);

test("by default there is one partition on all brokers, led by the controller, and shorter replicas are out of sync", () => {
  expect(kafkaControllerExtension.options(undefined, cluster)).toEqual({
    ...{ uncleanElection: false, sessionTimeout: 18_000, replicaLagMs: 30_000 },
    partitions: [{ name: "topic-0", replicas: [2, 3, 1], isr: [2, 1], leader: 2 }],
  });
});

test("a partition count is assigned to the brokers round-robin", () => {
  const { partitions } = kafkaControllerExtension.options({ partitions: 2, replicationFactor: 2 }, cluster);
  expect(partitions.map(({ replicas }) => replicas)).toEqual([
    [2, 3],
    [3, 1],
  ]);
});

test.each([
  [{ name: "a", replicas: [1, 9] }, "replicas[1]: no server 9; servers are 1 to 3"],
  [{ name: "a", replicas: [1, 1] }, "replicas[1]: server 1 is in this list twice"],
  [
    { name: "a", replicas: [1, 2], isr: [] },
    "isr: the partition has no in-sync replica; list at least one of its replicas (servers 1, 2)",
  ],
  [
    { name: "a", replicas: [1, 2], isr: [3] },
    "isr[0]: server 3 has no replica of this partition; the servers with a replica are: 1, 2",
  ],
])("the partition %o is rejected", (partition, message) => {
  const problem = () => kafkaControllerExtension.options({ partitions: [partition] }, cluster);
  expect(problem).toThrow(InputError);
  expect(problem).toThrow(`kafka-controller.partitions[0].${message}`);
});

test("duplicate partition names and more replicas than servers are rejected", () => {
  const twice = { partitions: [1, 2].map(() => ({ name: "a", replicas: [1] })) };
  expect(() => kafkaControllerExtension.options(twice, cluster)).toThrow(
    'kafka-controller.partitions[1].name: the name "a" is already used by partitions[0]',
  );
  expect(() => kafkaControllerExtension.options({ partitions: 1, replicationFactor: 4 }, cluster)).toThrow(
    "kafka-controller.replicationFactor: a replication factor of 4 needs that many servers, but the cluster has 3",
  );
});

test.each([
  [{ "shut-down": [1, 9] }, "steps[0].command.shut-down[1]: no server 9; servers are 1 to 3"],
  [
    { "preferred-election": ["topic-1"] },
    'steps[0].command.preferred-election[0]: unknown partition "topic-1"; did you mean topic-0?',
  ],
  [{ reassign: { "topic-0": [8] } }, "steps[0].command.reassign.topic-0[0]: no server 8; servers are 1 to 3"],
  [{ reassign: { nope: [1] } }, 'steps[0].command.reassign.nope: unknown partition "nope"; known: topic-0'],
])("the command %o is rejected", async (command, message) => {
  const text = JSON.stringify({ servers: 3, protocol: "kafka-controller", leader: 1, steps: [{ command }] });
  await expect(readScenario(text, "k.json")).rejects.toThrow(message);
});

test("an error in a command names its step as written, even if an implicit first step starts all servers", async () => {
  const text = "protocol: kafka-controller\nservers: 3\nsteps:\n  - command: { shut-down: [9] }\n";
  await expect(readScenario(text, "k.yaml")).rejects.toThrow("k.yaml:4:28: steps[0].command.shut-down[0]: no server 9");
});

test("a broker that has shut down can restart, but cannot fail", async () => {
  const described = (next: object) =>
    JSON.stringify({
      ...{ servers: 3, protocol: "kafka-controller", leader: 1 },
      steps: [{ command: { "shut-down": [2] } }, next],
    });
  await expect(readScenario(described({ restart: [2] }), "k.json")).resolves.toBeDefined();
  await expect(readScenario(described({ fail: [2] }), "k.json")).rejects.toThrow("steps[1].fail[0]");
  await expect(readScenario(described({ restart: [2, 3] }), "k.json")).rejects.toThrow("steps[1].restart[1]");
});

sampleEach(["constructor", "prototype", "__proto__"])(
  "a move of the partition %s is checked and made",
  async (name) => {
    const scenario = (partition: string, moved: string, target: string) =>
      `servers: 3\nprotocol: kafka-controller\nleader: 1\nkafka-controller: { partitions: [{ name: ${partition}, replicas: [1] }, { name: b, replicas: [1] }] }\nsteps: [{ command: { reassign: { ${moved}: ${target} } } }]`;
    await expect(readScenario(scenario("a", name, "[2]"), "k.yaml")).rejects.toThrow(`unknown partition "${name}"`);
    await expect(readScenario(scenario(name, name, "x"), "k.yaml")).rejects.toThrow("expected a list of server ids");
    const traceOf = async (text: string) =>
      (await run(["simulate", "k.yaml", "--json"], { files: { "k.yaml": text } })).out;
    for (const moved of [name, "b"]) {
      const plain = await traceOf(scenario("aaa", moved === name ? "aaa" : moved, "[2]"));
      expect(plain).toContain('"reassigned"');
      expect(await traceOf(scenario(name, moved, "[2]"))).toBe(plain.replaceAll("aaa", name));
    }
  },
);

test("an in-sync list past the limit is refused with the limit", async () => {
  const partitions = [{ name: "a", replicas: [1], isr: Array.from({ length: 2001 }, (_, at) => at + 1) }];
  const text = JSON.stringify({ servers: 3, protocol: "kafka-controller", "kafka-controller": { partitions } });
  await expect(readScenario(text, "k.json")).rejects.toThrow("at most 2000");
});
