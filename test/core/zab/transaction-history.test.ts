/** Tests a server's data on disk and in memory against ZooKeeper's ZKDatabase and FileTxnSnapLog. */
import { describe, expect, test } from "vitest";
import {
  commit,
  fastForward,
  loadDatabase,
  logTransactions,
  truncateHistory,
} from "../../../src/core/zab/transaction-history.ts";
import { z, zxidText } from "../trace/zab-events.ts";
import { disk, logOf, logText } from "./builders.ts";

describe("starting a process (loadDataBase)", () => {
  test("a server applies its whole log and keeps the transactions after its snapshot in memory", () => {
    const history = disk("1:1-1:8", { snapshot: "1:5" });
    expect([history.zxid, history.processed].map(zxidText)).toEqual(["1:8", "1:8"]);
    expect(logText(history.committedLog)).toBe("1:6-1:8");
  });

  test("the last zxid is the snapshot's if nothing was logged after it", () => {
    const history = disk("1:1-1:8", { snapshot: "2:0" });
    expect([history.zxid, history.processed].map(zxidText)).toEqual(["2:0", "2:0"]);
    expect(history.committedLog).toEqual([]);
  });
});

/**
 * In 3.8, addCommittedProposal removes the oldest proposal if `committedLog.size() > commitLogCount`, before it adds
 * the new one.
 */
describe("committed proposals in memory", () => {
  test("memory holds one more proposal than commitLogCount", () => {
    expect(logText(disk("1:1-1:8", { count: 3 }).committedLog)).toBe("1:5-1:8");
    expect(logText(disk("1:1-1:4", { count: 3 }).committedLog)).toBe("1:1-1:4");
    expect(logText(disk("1:1-1:4", { count: 0 }).committedLog)).toBe("1:4");
  });

  test("applied proposals are added and the oldest are evicted", () => {
    const history = logTransactions(disk("1:1-1:3", { count: 3 }), logOf("1:4-1:6"));
    expect([history.zxid, history.processed].map(zxidText)).toEqual(["1:6", "1:3"]);
    expect(logText(history.committedLog)).toBe("1:1-1:3");
    const applied = commit(history, z("1:5"), 3);
    expect(zxidText(applied.processed)).toBe("1:5");
    expect(logText(applied.committedLog)).toBe("1:2-1:5");
    for (const again of ["1:4", "1:5"]) expect(commit(applied, z(again), 3)).toBe(applied);
  });

  test("leaving a leader applies everything that is logged (fastForwardDataBase)", () => {
    const left = fastForward(logTransactions(disk("1:1-1:3"), logOf("1:4")), 500);
    expect([left.zxid, left.processed].map(zxidText)).toEqual(["1:4", "1:4"]);
    expect(logText(left.committedLog)).toBe("1:1-1:4");
  });
});

describe("truncating a log (truncateLog)", () => {
  test("the log and the data in memory end at the truncation point", () => {
    const left = truncateHistory(disk("1:1-1:8"), z("1:6"), 500);
    expect(logText(left.log)).toBe("1:1-1:6");
    expect([left.zxid, left.processed].map(zxidText)).toEqual(["1:6", "1:6"]);
    expect(logText(left.committedLog)).toBe("1:1-1:6");
  });

  test("a snapshot beyond the truncation point keeps its transactions (ZOOKEEPER-1549)", () => {
    const left = truncateHistory(disk("1:1-1:8", { snapshot: "1:7" }), z("1:5"), 500);
    expect([logText(left.log), logText(left.treeOnly), zxidText(left.zxid)]).toEqual(["1:1-1:5", "1:6-1:7", "1:5"]);
    // After a restart, the server's zxid is the one in the snapshot's file name.
    expect(zxidText(loadDatabase(left, 500).zxid)).toBe("1:7");
    expect(logText(truncateHistory(left, z("1:5"), 500).treeOnly)).toBe("1:6-1:7");
  });

  test("the last zxid is the one the leader names, even if it is not in the log (setlastProcessedZxid)", () => {
    const left = truncateHistory(disk("1:1-1:8"), z("1:0"), 500);
    expect([left.zxid, left.processed].map(zxidText)).toEqual(["1:0", "1:0"]);
    expect(left.log).toEqual([]);
  });
});

describe("log files", () => {
  test("the first transaction after a start begins a file, and later ones do not", () => {
    const started = disk("1:1-1:3", { files: ["1:1"] });
    const written = logTransactions(logTransactions(started, logOf("1:4-1:5")), logOf("1:6"));
    expect(written.files.map(zxidText)).toEqual(["1:1", "1:4"]);
    expect(logTransactions(loadDatabase(written, 500), logOf("2:1")).files.map(zxidText)).toEqual([
      "1:1",
      "1:4",
      "2:1",
    ]);
  });

  test("truncating deletes the files that begin after the truncation point", () => {
    const left = truncateHistory(disk("1:1-1:8", { files: ["1:1", "1:5", "1:6"] }), z("1:5"), 500);
    expect(left.files.map(zxidText)).toEqual(["1:1", "1:5"]);
  });
});
