import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import { GapFinder } from "../../../src/core/trace/read/detect-missing-lines.ts";
import { property, runs } from "../../support/property-runs.ts";
import { slowTest } from "../../support/tiers.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { zabRun } from "../simulation/zab/arbitrary.ts";
import { linesOf } from "./helpers.ts";
import { crashes, enters, inLogs, type Setting, type Story, settled, state, step, tell } from "./story.ts";

function findGap(lines: readonly TraceLine[]) {
  const gaps = new GapFinder();
  for (const [at, line] of lines.entries()) gaps.add(line, at + 1);
  return gaps.first;
}

function traceOf(cluster: Cluster): TraceLine[] {
  const lines: TraceLine[] = [traceHeader(cluster)];
  const result = simulate(cluster, (event) => lines.push(event));
  return [...lines, result];
}

slowTest("no complete trace is said to lack lines", property, async () => {
  await fc.assert(
    fc.property(fc.oneof(zabRun, runOf()), ({ cluster }) => {
      const lines = traceOf(cluster);
      const gap = findGap(lines);
      expect(gap && "writesBefore" in gap ? lines[gap.writesBefore - 1] : gap).toBeUndefined();
    }),
    runs(300),
  );
});

const lost = await linesOf({
  servers: 3,
  leader: 3,
  steps: ["write 2", "fail 1,2,3", "wipe 2,3", "restart 2,3", "restart 1"],
});

test.each(["step", "phase", "propose", "logged", "commit", "propose logged commit", "synchronization", "broadcast"])(
  "a trace with lost writes and without %s has a gap",
  (names) => {
    const kept = lost.filter(
      (line) => !names.split(" ").some((name) => name === line.type || ("phase" in line && name === line.phase)),
    );
    expect(findGap(kept)).toHaveProperty("writesBefore");
  },
);

const proposes = { type: "propose", sid: 3, zxid: 5n };
const logs = (sid: number, more = {}) => ({ type: "logged", sid, leader: 3, zxid: 5n, ...more });
const commits = (...servers: number[]) => ({ type: "commit", sid: 3, zxid: 5n, servers });
const write = step({ write: 1 });
const loggedByQuorum = [proposes, logs(1)];
const decided = state(1, "FOLLOWING", "joined");
const oneLooks = { servers: [{ state: "LOOKING" }, {}, {}] } as const;
const endsAt = (...zxids: bigint[]) => ({
  result: { servers: zxids.map((lastZxid, at) => ({ sid: at + 1, state: "FOLLOWING", lastZxid })) },
});

test.each<[string, Setting, Story, boolean]>([
  ["a quorum logs a write, and nothing commits it", {}, [write, loggedByQuorum, settled(3)], true],
  ["the write is committed", {}, [write, loggedByQuorum, commits(1, 3), settled(3)], false],
  ["only the leader has the write", {}, [write, proposes, settled(3)], false],
  ["a follower logs an older write", {}, [write, proposes, logs(1, { zxid: 4n }), settled(3)], false],
  [
    "a follower logs it for another leader",
    { servers: [{}, { zxid: 5n }, {}] },
    [write, proposes, logs(1, { leader: 2 }), settled(3)],
    false,
  ],
  ["the leader crashes before the commit", {}, [write, loggedByQuorum, crashes(3), settled(null)], false],
  ["another server crashes", {}, [write, loggedByQuorum, crashes(2), settled(3)], true],
  ["the step has a time limit", {}, [step({ write: 1, for: 1 }), loggedByQuorum, settled(3)], false],
  ["the step holds the commit back", {}, [step({ write: { n: 1, reach: [1] } }), loggedByQuorum, settled(3)], false],
  ["the step only waits", {}, [step({ wait: 1 }), loggedByQuorum, settled(3)], false],
  ["the step never settles", {}, [write, loggedByQuorum, settled(3, { repeats: 9 })], false],
  ["a step has cut a link", {}, [step({ cut: [{ to: 3 }] }), write, loggedByQuorum, settled(3)], false],
  ["the network has a cut link", { cluster: { network: { cut: [] } } }, [write, loggedByQuorum, settled(3)], false],
  [
    "a server has its own member list",
    { servers: [{ members: [1, 3] }, {}, {}] },
    [write, loggedByQuorum, settled(3)],
    false,
  ],
  ["the trace comes from logs", inLogs, [logs(1)], false],
  ["the trace has another protocol", { header: { protocol: "raft" } }, [logs(1)], false],
  ["check chose the delays", { header: { check: { property: "", step: 1, line: 1 } } }, [logs(1)], false],
  ["the run stops at the election", { cluster: { until: "elected" } }, [logs(1)], false],
  ["a follower logs what nobody proposed", {}, [logs(1)], true],
  ["a commit names a server that has not logged", {}, [write, loggedByQuorum, commits(1, 2, 3)], true],
  ["a server decides, and the step settles without a phase", oneLooks, [write, decided, settled(3)], true],
  ["a server decides, and crashes without a phase", oneLooks, [decided, crashes(1)], true],
  ["a server crashes while it looks", oneLooks, [write, crashes(1), settled(3)], false],
  ["a server enters discovery with an unseen write", {}, [enters(1, "discovery", 3, { zxid: 5n })], true],
  [
    "a server gets it in synchronization",
    endsAt(5n),
    [enters(1, "synchronization", 3, { zxid: 5n }), enters(1, "broadcast", 3)],
    false,
  ],
  ["a server skips synchronization", {}, [enters(1, "discovery", 3), enters(1, "broadcast", 3)], true],
  ["the leader never reaches broadcast", {}, [write, enters(3, "synchronization", 3), settled(3)], true],
  ["one server ends with an unseen write", endsAt(0n, 5n), [], true],
  ["a step of the scenario is missing", { cluster: { steps: [{}, {}] } }, [write], true],
  ["all steps are there", { cluster: { steps: [{}] } }, [write], false],
])("lines about writes are missing if %s: $3", (_, setting, story, hasGap) => {
  const cluster = { until: "established", ...setting.cluster };
  const { header, events, result } = tell({ leader: 3, ...setting, cluster }, story).trace;
  const gap = findGap([header, ...events, result as TraceLine]);
  expect(gap && Object.keys(gap)).toEqual(hasGap ? ["writesBefore"] : undefined);
});
