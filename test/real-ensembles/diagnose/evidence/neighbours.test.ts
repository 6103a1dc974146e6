import { expect, test } from "vitest";
import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { readNeighbourFailures } from "../../../../src/real-ensembles/diagnose/evidence/processes/neighbours.ts";

test.each([
  ["Docker Compose", (name: string) => `${name}  | `],
  ["kubectl logs --prefix", (name: string) => `[pod/${name}/main] `],
])("the failure of another container is found in the output of %s", (_, prefixOf) => {
  const lines = [
    `${prefixOf("zookeeper-0")}Using config: /conf/zoo.cfg`,
    `${prefixOf("kafka-0")}Error: Could not find or load main class kafka.Kafka`,
  ];
  const failures = readNeighbourFailures(new Document("all.log", lines.join("\n")));
  expect(failures.map(({ name }) => name)).toEqual(["kafka-0"]);
});

const failuresIn = (...lines: string[]) => readNeighbourFailures(new Document("all.log", lines.join("\n")));
const denied = "app | mkdir: /data: Permission denied";

test.each([
  [denied, [false]],
  [`${denied}\napp exited with code 1`, [true]],
  [`${denied}\napp exited with code 0`, [false]],
  ["app | Could not create the Java Virtual Machine", [true]],
  ["app | #  SIGSEGV (0xb) at pc=0x1", [true]],
  ["app | Command [cub zk-ready] FAILED !\napp exited with code 1", [false]],
  ["app | Caused by: java.io.EOFException\napp | fine", []],
  [`${denied}\napp | [myid:2] started`, []],
  ["zk2 | Could not create the Java Virtual Machine", []],
])("a neighbour's own error has ended it only if it is fatal or an exit follows: %j", (text, ended) => {
  expect(failuresIn("zoo1 | [myid:1] started", text).map(({ endedContainer }) => endedContainer)).toEqual(ended);
});

test("a container is no neighbour unless another is named after ZooKeeper", () => {
  expect(failuresIn("db | started", denied)).toEqual([]);
});
