import { expect, test } from "vitest";
import { slowTest } from "../../../support/tiers.ts";
import { threeServers } from "../support/case-inputs.ts";
import { startsWith } from "../support/ensemble-logs.ts";
import { logOf } from "../support/log-builder.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

const copy = { zxid: "0x200000009", epoch: 2, leader: 3 };
const emptied = (sid: number) => [
  ...startsWith(0, sid, copy),
  ...startsWith(3600, sid, { zxid: "0x0", epoch: 0, leader: 3 }),
];

test.each([
  ["all have joined", startsWith(20_000, 2, copy)],
  ["the log of S2 ends in the election", startsWith(20_000, 2, copy).slice(0, 5)],
])("a start with the copy of S1 ends the loss of two emptied servers, if %s", async (_, lastStartOfS2) => {
  const { findings } = await diagnoseFiles({
    "zoo.cfg": threeServers,
    "zk1.log": logOf(1, ...startsWith(0, 1, copy), ...startsWith(20_000, 1, copy)),
    "zk2.log": logOf(2, ...emptied(2), ...lastStartOfS2),
    "zk3.log": logOf(3, ...emptied(3), ...startsWith(20_000, 3, copy)),
  });
  expect(findings.filter(({ kind }) => kind === "data-lost").map(({ past }) => past)).toEqual([true]);
});

slowTest("a start with the copy of S1 ends the loss, although S1 voted and has no log", async () => {
  const { findings } = await diagnoseFiles({
    "zoo.cfg": threeServers,
    "zk2.log": logOf(2, ...emptied(2), ...startsWith(20_000, 2, copy)),
    "zk3.log": logOf(3, ...emptied(3), ...startsWith(20_000, 3, copy)),
  });
  expect(findings.filter(({ kind }) => kind === "data-lost").map(({ past }) => past)).toEqual([true]);
});
