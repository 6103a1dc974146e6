import { serverLog } from "../../support/case-inputs.ts";
import { looks } from "../../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { ensembleOf } from "../../support/small-ensembles.ts";

const noZxid = "0xffffffffffffffff";
const emptyTree: LogEntry = [0, "Unexpected empty data tree, setting zxid to -1"];
const hears = (zxid: string) =>
  serverLog(1, ...looks(0, 1, noZxid), [1, notificationEntry(1, 2)[1].replace("n.zxid:0x0", `n.zxid:${zxid}`)]);

testInputs("no-database", [
  [
    "each server is quoted once",
    ensembleOf({ 1: [emptyTree, ...looks(0, 1, noZxid)], 2: looks(0, 2, noZxid) }),
    { evidence: ["zk1.log:1", "zk2.log:3"] },
  ],
  ["a vote shows the second server", hears(noZxid), { sids: [1, 2] }],
  ["the others are a quorum", hears("0x5")],
  ["no server is looking", ensembleOf({ 1: [emptyTree], 2: [emptyTree] })],
]);
