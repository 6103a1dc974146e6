/**
 * Tests that a log line that contradicts the election protocol is reported, with what was found and what was expected.
 */
import { describe, expect, test } from "vitest";
import { slowTest } from "../../support/tiers.ts";
import { configOf, type Logs, logsOf, traceLogs } from "./support/trace-logs.ts";

const name = "article-8-8-8-7-7";
const config = configOf(name);
const originalLogs = logsOf(name);

/** Returns the logs with the given lines of one file changed. A line is removed if `change` returns null. */
function changeLines(file: string, lines: readonly number[], change: (line: string) => string | null): Logs {
  const all = (originalLogs[file] ?? "")
    .split("\n")
    .map((line, index) => (lines.includes(index + 1) ? change(line) : line));
  return { ...originalLogs, [file]: all.filter((line) => line !== null).join("\n") };
}

async function findDivergences(logs: Logs) {
  const { divergences } = await traceLogs(logs, { config });
  return divergences.map(({ sid, record, expected, found }) => ({
    sid,
    place: `${record.file}:${record.line}`,
    expected,
    found,
  }));
}

const vote = (leader: number, counter: number, electionEpoch = 1) => {
  return { kind: "vote", vote: { leader, zxid: 0x100000000n + BigInt(counter), peerEpoch: 1 }, electionEpoch };
};

test("unchanged logs have no divergence", async () => {
  expect(await findDivergences(originalLogs)).toEqual([]);
});

describe("a single change is reported at its line", () => {
  test("a changed own vote is reported", async () => {
    const found = await findDivergences(
      changeLines("zookeeper-4.log", [107], (line) => line.replace("n.leader:1", "n.leader:5")),
    );
    const place = "zookeeper-4.log:107";
    expect(found[0]).toEqual({ sid: 4, place, expected: vote(1, 8), found: vote(5, 8) });
    expect(found.filter((one) => one.place === place).length).toBe(1);
  });

  test("LEADING instead of FOLLOWING is reported", async () => {
    const leads = (line: string) => line.replace("following", "leading").replace("FOLLOWING", "LEADING");
    expect(await findDivergences(changeLines("zookeeper-1.log", [203, 204], leads))).toEqual([
      {
        sid: 1,
        place: "zookeeper-1.log:203",
        expected: { kind: "decide", state: "FOLLOWING", leader: 2 },
        found: { kind: "decide", state: "LEADING", leader: 1 },
      },
    ]);
  });

  test("FOLLOWING instead of LEADING is reported", async () => {
    const follows = (line: string) => line.replace("leading", "following").replace("LEADING", "FOLLOWING");
    expect(await findDivergences(changeLines("zookeeper-2.log", [123, 124], follows))).toEqual([
      {
        sid: 2,
        place: "zookeeper-2.log:123",
        expected: { kind: "decide", state: "LEADING", leader: 2 },
        found: { kind: "decide", state: "FOLLOWING", leader: null },
      },
    ]);
  });

  test("a missing notification is reported", async () => {
    // Server 1 learns of the vote for server 2 only in line 172. With that line removed, its vote for server 2 (now on
    // line 172) has no cause.
    const found = await findDivergences(changeLines("zookeeper-1.log", [172], () => null));
    const place = "zookeeper-1.log:172";
    expect(found[0]).toEqual({ sid: 1, place, expected: { kind: "none" }, found: vote(2, 8) });
    expect(found.filter((one) => one.place === place).length).toBe(1);
    // Its later decision is reported too, because the remaining 2 of 5 votes are not a quorum.
    expect(found.slice(1)).toMatchObject([{ sid: 1, place: "zookeeper-1.log:202", expected: { kind: "none" } }]);
  });

  test("a changed initial zxid is reported", async () => {
    const later = (line: string) => line.replace("zxid=0x100000008", "zxid=0x100000009");
    const found = await findDivergences(changeLines("zookeeper-2.log", [89], later));
    expect(found[0]).toEqual({ sid: 2, place: "zookeeper-2.log:90", expected: vote(2, 9), found: vote(2, 8) });
    expect(found.length).toBe(1);
  });

  test("a decision before a quorum is reported", async () => {
    // Remove the three votes received from server 4, one of which completes the quorum.
    const found = await findDivergences(changeLines("zookeeper-2.log", [120, 121, 122], () => null));
    expect(found).toEqual([
      {
        sid: 2,
        place: "zookeeper-2.log:120",
        expected: { kind: "none" },
        found: { kind: "decide", state: "LEADING", leader: 2 },
      },
    ]);
  });

  test.each([
    ["the first of several lines about a state", "zookeeper-1.log", [203]],
    ["the line LOOKING", "zookeeper-2.log", [88]],
  ])("removing a redundant line is not reported: %s", async (_, file, lines) => {
    expect(await findDivergences(changeLines(file, lines, () => null))).toEqual([]);
  });
});

slowTest.each(["leader-crash", "cold-start-sequential", "hierarchical", "debug-staggered"])(
  "a vote with a changed zxid in %s is reported once",
  async (name) => {
    const [logs, config] = [logsOf(name), configOf(name)];
    let tried = 0;
    for (const [file, text] of Object.entries(logs)) {
      const sid = /\d+/.exec(file)?.[0];
      const own = new RegExp(`Notification: my state:LOOKING; n\\.sid:${sid}, n\\.state:LOOKING,`);
      const lines = text.split("\n");
      const votes = [...lines.keys()].filter((index) => own.test(lines[index] ?? ""));
      for (const index of new Set([votes[0], votes[votes.length >> 1], votes.at(-1)])) {
        if (index === undefined) continue;
        const other = lines[index]?.replace(/n\.zxid:0x\w+/, "n.zxid:0x7777") ?? "";
        const { divergences } = await traceLogs({ ...logs, [file]: lines.with(index, other).join("\n") }, { config });
        const named = divergences.filter(({ record }) => record.file === file && record.line === index + 1);
        expect(named).toMatchObject([{ sid: Number(sid), found: { kind: "vote", vote: { zxid: 0x7777n } } }]);
        tried++;
      }
    }
    expect(tried).toBeGreaterThan(5);
  },
);
