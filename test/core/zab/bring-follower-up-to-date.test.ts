/**
 * Tests how a leader synchronizes a follower, case by case, against LearnerHandler.syncFollower and
 * queueCommittedProposals.
 */
import { describe, expect, test } from "vitest";
import { planSync } from "../../../src/core/zab/synchronize.ts";
import type { History } from "../../../src/core/zab/transaction-history.ts";
import { z, zxidText } from "../trace/zab-events.ts";
import { disk, logText } from "./builders.ts";

function plan(follower: string, leader: History): string {
  const { mode, why, zxid, proposals } = planSync(z(follower), leader);
  return `${mode} ${zxidText(zxid)} ${why} [${logText(proposals)}]`;
}

/**
 * Returns the data of a leader that serves in epoch 2 but has written nothing in it. Its lastProcessedZxid is 2:0,
 * which is not a proposal.
 */
function serving(log: string, snapshot = "0:0"): History {
  return { ...disk(log, { snapshot }), zxid: z("2:0"), processed: z("2:0") };
}

describe("a leader that has proposals from 1:3 to 1:8 in memory", () => {
  const leader = disk("1:1-1:8", { snapshot: "1:2" });

  test.each([
    ["1:8", "DIFF 1:8 same []"],
    ["1:7", "DIFF 1:8 behind [1:8]"],
    ["1:3", "DIFF 1:8 behind [1:4-1:8]"],
    // The leader sends a snapshot because minCommittedLog > peerLastZxid, although a DIFF would miss nothing. The
    // follower's last zxid must itself be in the leader's memory.
    ["1:2", "SNAP 1:8 too-far []"],
    ["0:0", "SNAP 1:8 too-far []"],
    ["1:0", "SNAP 1:8 too-far []"],
    ["1:9", "TRUNC 1:8 ahead []"],
    ["2:1", "TRUNC 1:8 ahead []"],
    // Here peerLastZxid > maxCommittedLog, but the first zxid of an epoch cannot be truncated, so ZooKeeper logs
    // "Unhandled scenario" and sends a snapshot.
    ["2:0", "SNAP 1:8 unknown []"],
  ])("sends a follower at %s: %s", (follower, expected) => expect(plan(follower, leader)).toBe(expected));
});

describe("a leader with proposals from two epochs, 1:3 to 1:5 and 2:1 to 2:2", () => {
  const leader = disk("1:1-1:5 2:1-2:2", { snapshot: "1:2" });

  test.each([
    ["2:1", "DIFF 2:2 behind [2:2]"],
    ["1:5", "DIFF 2:2 behind [2:1-2:2]"],
    ["1:4", "DIFF 2:2 behind [1:5 2:1-2:2]"],
    // The leader's first proposal after 1:7 is 2:1, so ZooKeeper logs "Cannot send TRUNC to peer … peer zxid is from
    // different epoch".
    ["1:7", "SNAP 2:2 other-epoch []"],
    ["2:3", "TRUNC 2:2 ahead []"],
    // The follower's zxid is 2:0 because it took a snapshot at the start of epoch 2.
    ["2:0", "DIFF 2:2 new-epoch [2:1-2:2]"],
  ])("sends a follower at %s: %s", (follower, expected) => expect(plan(follower, leader)).toBe(expected));

  test("a follower that diverged within an epoch gets a TRUNC and then the leader's proposals", () => {
    // The leader's first proposal after the follower's 2:4 is 2:6, and the one before that is 2:2.
    const gap = disk("1:1-1:5 2:1-2:2 2:6-2:7", { snapshot: "1:2" });
    expect(plan("2:4", gap)).toBe("TRUNC 2:2 diverged [2:6-2:7]");
  });
});

describe("a serving leader that has proposed nothing in its epoch 2", () => {
  test.each([
    // The follower's last zxid equals the leader's lastProcessedZxid.
    ["2:0", "DIFF 2:0 same []"],
    // The follower's last zxid is 1:8, which is the leader's last proposal in memory (maxCommittedLog), so it gets an
    // empty DIFF.
    ["1:8", "DIFF 1:8 same []"],
    ["1:6", "DIFF 1:8 behind [1:7-1:8]"],
    ["1:9", "TRUNC 1:8 ahead []"],
    ["0:0", "SNAP 2:0 too-far []"],
    ["3:0", "SNAP 2:0 unknown []"],
  ])("sends a follower at %s: %s", (follower, expected) => expect(plan(follower, serving("1:1-1:8"))).toBe(expected));

  test("with nothing in memory, both bounds are lastProcessedZxid", () => {
    const leader = serving("1:1-1:8", "1:8");
    expect(plan("1:8", leader)).toBe("SNAP 2:0 too-far []");
    expect(plan("2:1", leader)).toBe("TRUNC 2:0 ahead []");
    expect(plan("2:0", leader)).toBe("DIFF 2:0 same []");
  });
});

test("only applied transactions count, and uncommitted proposals follow later", () => {
  const leader = { ...disk("1:1-1:8"), processed: z("1:6"), committedLog: disk("1:1-1:6").committedLog };
  expect(plan("1:6", leader)).toBe("DIFF 1:6 same []");
  expect(plan("1:8", leader)).toBe("TRUNC 1:6 ahead []");
});

test("commitLogCount is the number of transactions that a follower may lack", () => {
  const leader = disk("1:1-1:600", { count: 500 });
  expect(plan("1:100", leader)).toMatch(/^DIFF 1:600 behind \[1:101-1:600\]/);
  expect(plan("1:99", leader)).toMatch(/^SNAP/);
});

describe("transactions that are no longer in memory are read from the newest log file (getProposalsFromTxnLog)", () => {
  const log = { snapshot: "1:5", files: ["1:1", "1:4"] };

  test.each([
    // The leader has 1:6 to 1:8 in memory, and its newest log file begins with 1:4.
    ["1:5", "DIFF 1:8 behind [1:6-1:8]"],
    // The leader sends a snapshot, because it can rely on a log file only if the file begins below the follower's zxid.
    ["1:4", "SNAP 1:8 too-far []"],
    ["1:3", "SNAP 1:8 too-far []"],
  ])("a follower at %s gets %s", (follower, expected) => expect(plan(follower, disk("1:1-1:8", log))).toBe(expected));

  test("if there is only one log file, it also serves a follower at its first zxid", () => {
    const leader = disk("1:4-1:8", { snapshot: "1:5", files: ["1:4"] });
    expect(plan("1:4", leader)).toBe("DIFF 1:8 behind [1:5-1:8]");
    expect(plan("1:3", leader)).toBe("SNAP 1:8 too-far []");
  });
});
