/** Every built-in scenario, and the stories of the recordings. */

import { expect, test } from "vitest";
import { readScenario } from "../../../../src/app/protocols/scenarios.ts";
import { traceHeader } from "../../../../src/simulation/trace-header.ts";
import { simulate } from "../../../../src/zookeeper/simulation/simulate.ts";
import { zookeeperScenarios } from "../../../scenario/zookeeper-scenarios.ts";
import { stories } from "../recorded/scenarios.ts";
import { ZabCheck } from "./check.ts";

const builtIns = zookeeperScenarios.map(({ name, text }) => [`${name}.yaml`, text] as const);
const told = stories.map(({ of, cluster }) => [`${of.join("-")}.json`, JSON.stringify(cluster)] as const);

/** Where a committed write is lost: the account must find that, and nothing before it. */
const unsafe: Readonly<Record<string, RegExp>> = {
  "promised-too-early.yaml": /leader 1 of epoch 3 has undefined where 4294967305 is committed/,
};

test.each([...builtIns, ...told])("%s", async (name, text) => {
  const cluster = await readScenario(text, name);
  // Who loses their disks can lose what was committed.
  const consistent = cluster.steps.every(({ action }) => action.kind !== "wipe");
  const check = new ZabCheck(traceHeader(cluster), { consistent });
  const run = () => check.finish(simulate(cluster, (event) => check.add(event)));
  const loss = unsafe[name];
  if (loss) expect(run).toThrow(loss);
  else expect(run).not.toThrow();
});
