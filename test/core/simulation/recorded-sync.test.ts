/**
 * Tests that simulated leaders synchronize their followers in the same way as real leaders did in recordings of the
 * same events.
 */
import { describe, expect, test } from "vitest";
import type { ResultEvent, TraceLine } from "../../../src/core/trace/format/events.ts";
import { hexZxid } from "../../../src/core/zxid.ts";
import { configOf, logsOf, textOf, traceLogs } from "../../real-ensembles/replay/support/trace-logs.ts";
import { linesOf } from "../trace/helpers.ts";

const start = { start: [1, 2, 3] };
/** Scenario steps in which server 3 leads, proposes writes that reach no other server, and is then cut off. */
const deposed = [start, { write: 4 }, { write: { n: 2, reach: [3] } }, { partition: [[3], [1, 2]] }];
/** Returns scenario steps in which server 1 is down while the given number of transactions are written. */
const stepsWhileDown = (zxids: number) => [{ fail: [1] }, { write: zxids }, { restart: [1] }];

/** For each recording, the scenario steps that reproduce what was done to the real servers. */
const stepsByRecording: Readonly<Record<string, readonly object[]>> = {
  "deposed-leader": [...deposed, { heal: true }],
  "deposed-leader-late": [...deposed, { write: 3 }, { heal: true }],
  "deposed-leader-killed": [start, { write: 4 }, { write: { n: 2, reach: [3] } }, { fail: [3] }, { restart: [3] }],
  "lagging-follower": [
    start,
    { write: 4 },
    ...stepsWhileDown(3),
    ...stepsWhileDown(500),
    ...stepsWhileDown(501),
    { fail: [1] },
    { write: 3 },
    { fail: [2, 3] },
    { restart: [2, 3] },
    { write: 501 },
    { restart: [1] },
  ],
  "restarted-ensemble": [
    start,
    { write: 4 },
    { fail: [1] },
    { write: 3 },
    { fail: [2, 3] },
    { restart: [1, 2, 3] },
    { fail: [1] },
    { write: 3 },
    { fail: [2, 3] },
    { restart: [2, 3] },
    // In the recording, server 2 started more slowly than the others and joined when server 3 was already serving.
    { fail: [2, 3] },
    { restart: [1, 3] },
    { restart: [2] },
  ],
};

const timing = { tickTime: 500, initLimit: 10, syncLimit: 4 };

describe.each(Object.entries(stepsByRecording))("%s", async (name, steps) => {
  const { lines: recorded } = await traceLogs(logsOf(name), { config: configOf(name) });
  const simulated = await linesOf({ servers: 3, timing, steps });

  test.each([1, 2, 3])("server %i goes through the recorded phases", (sid) => {
    const real = historyOf(sid, recorded);
    expect(keepRecordedFields(real, historyOf(sid, simulated))).toEqual(real);
  });

  test("the last zxids match the recording", () => {
    const { servers } = simulated.at(-1) as ResultEvent;
    const zxids = servers.map(({ sid, lastZxid = -1n }) => `server ${sid}: Zxid: ${hexZxid(lastZxid)}`);
    expect(zxids).toEqual(
      textOf(name, ".observed.txt")
        .match(/server \d: Zxid: \S+/g)
        ?.slice(-3),
    );
  });
});

type Entry = Readonly<Record<string, string | number>>;

/** Returns a server's initial vote in each election and the Zab phases that it entered, without times. */
function historyOf(sid: number, lines: readonly TraceLine[]): Entry[] {
  return lines.flatMap((line): Entry[] => {
    if (!("sid" in line) || line.sid !== sid) return [];
    if (line.type === "vote" && line.by === "initial") {
      return [{ votes: hexZxid(line.vote.zxid), peerEpoch: line.vote.peerEpoch }];
    }
    if (line.type !== "phase") return [];
    const { leader, mode, epoch, zxid } = line.detail;
    return [
      {
        phase: line.phase,
        leader,
        ...(mode !== undefined && { mode }),
        ...(epoch !== undefined && { epoch }),
        ...(zxid !== undefined && { zxid: hexZxid(zxid) }),
      },
    ];
  });
}

/** Reduces each simulated entry to the fields that the corresponding entry from the real log has. */
function keepRecordedFields(real: readonly Entry[], simulated: readonly Entry[]): Entry[] {
  return simulated.map((entry, at) =>
    Object.fromEntries(Object.entries(entry).filter(([key]) => key in (real[at] ?? entry))),
  );
}
