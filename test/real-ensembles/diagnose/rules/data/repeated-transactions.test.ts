import { serverLog } from "../../support/case-inputs.ts";
import type { LogEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { ensembleOf } from "../../support/small-ensembles.ts";

const mismatch: LogEntry = [5, "First digest mismatch on txn: 1,2,50,4,1"];
const repeats = (seconds: number, highest: number): LogEntry => [
  seconds,
  `${highest}(highestZxid) > 40(next log) for type 1`,
];

testInputs("digest", [
  ["the transaction was applied twice", serverLog(1, repeats(5, 50), mismatch)],
  ["only earlier transactions were", serverLog(1, repeats(5, 49), mismatch), { sids: [1] }],
  ["the mismatch came first", serverLog(1, mismatch, repeats(6, 50)), { sids: [1] }],
  ["another server applied it twice", ensembleOf({ 1: [mismatch], 2: [repeats(5, 50)] }), { sids: [1] }],
]);
