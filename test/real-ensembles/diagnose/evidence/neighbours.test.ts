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
