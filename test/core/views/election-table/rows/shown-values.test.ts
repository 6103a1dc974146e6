import { expect, test } from "vitest";
import { usesEpochStart } from "../../../../../src/core/views/election-table/rows/shown-values.ts";
import { traceOf } from "../../scripted-trace.ts";

test.each([
  [0x200000000n, true],
  [0x200000001n, false],
])("a server that never votes can give a run the start of an epoch: its zxid is %s", (zxid, isUsed) => {
  expect(usesEpochStart(traceOf("S1 starts", { fields: { 2: { zxid } } }))).toBe(isUsed);
});
