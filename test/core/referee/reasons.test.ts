/** Tests each reason for a loss and for staying LOOKING on a run that has it, and that a wrong reason is caught. */

import { expect, test } from "vitest";
import type { LossReason } from "../../../src/core/explain/losses/statements.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";
import type { Obstacle } from "../../../src/core/trace/trackers/stuck-servers.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { type LogEntry, logOf } from "../../real-ensembles/diagnose/support/log-builder.ts";
import { logsOf, textOf, traceLogs } from "../../real-ensembles/replay/support/trace-logs.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { listUnionMembers } from "../../support/union-members.ts";
import { linesOf } from "../explain/build-trace.ts";
import { findElectionTableFaults } from "./election-table.ts";
import { explainLines, findExplanationFaults } from "./explanation.ts";
import { listShortenedVersions, simulateScenario } from "./runs.ts";

type Run = () => Promise<readonly TraceLine[]>;

const run =
  (scenario: object): Run =>
  () =>
    simulateScenario(scenario);
const named =
  (name: string): Run =>
  async () =>
    linesOf(builtin(name) as Cluster);
const led = (servers: number | object[], leader: number, ...steps: object[]) => run({ servers, leader, steps });
const cut = (sid: number, ...others: number[]) => ({ cut: others.map((other) => ({ between: [sid, other] })) });
const weighted = (...weights: number[]) => weights.map((weight, at) => ({ sid: at + 1, group: 1, weight }));

function recording(name: string, version = "whole"): Run {
  return async () => {
    const { logs = {}, config } = listShortenedVersions(name).find((one) => one.name.endsWith(version)) ?? {};
    return (await traceLogs(logs, { config })).lines;
  };
}

const grown: Run = async () =>
  (await traceLogs({ "1.log": textOf("with-promoted-observers", "zookeeper-1.log") })).lines;

/** As if a reconfiguration had made the observer a voter at the end of the logs. */
const withPromotion: Run = async () => {
  const { lines, result } = await traceLogs(logsOf("observer-leader-crash"));
  return lines.toSpliced(-1, 0, { type: "members", t: result.t, voters: result.servers.map(({ sid }) => sid) });
};

/** Only S1 has a log, and it hears from S2 half a minute after the election. */
const lateVoter: Run = async () => {
  const vote = (seconds: number, from: number, leader: number, myState = "LOOKING"): LogEntry => [
    seconds,
    `Notification: my state:${myState}; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x2, n.zxid:0x200000006, message format version:0x2, n.config version:0x0`,
  ];
  const log = logOf(
    1,
    [0, "LOOKING"],
    [0, "New election. My id = 1, proposed zxid=0x200000006"],
    vote(0.01, 1, 1),
    vote(4, 3, 3),
    vote(4.01, 1, 3),
    [4.22, "FOLLOWING"],
    vote(31, 2, 2, "FOLLOWING"),
    vote(31.01, 2, 3, "FOLLOWING"),
  );
  return (await traceLogs({ "1.log": log })).lines;
};

const cutFollower = led(5, 5, cut(5, 1));
const loneVoter = led([{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: 4, role: "observer" }], 3, { fail: [2, 3] });

/** Each example has a reason that the referee must reject for that server. */
const losses: Record<LossReason, readonly [sid: number, run: Run, wrong: LossReason]> = {
  down: [3, led(3, 3, { fail: [3] }), "unstarted"],
  unstarted: [3, named("no-quorum"), "back"],
  back: [3, led(3, 3, { fail: [3] }, { restart: [3] }), "down"],
  observer: [4, loneVoter, "weight"],
  member: [1, recording("left-behind"), "sid"],
  added: [2, grown, "down"],
  promoted: [4, withPromotion, "added"],
  weight: [3, run({ servers: weighted(1, 1, 0) }), "observer"],
  peerEpoch: [3, named("epoch-beats-zxid"), "zxid"],
  zxid: [4, named("five-server-restart"), "sid"],
  sid: [1, run({ servers: 3 }), "zxid"],
  late: [5, named("late-joiner"), "uncounted"],
  early: [5, named("too-early"), "late"],
  slow: [5, named("late-vote"), "early"],
  uncounted: [3, recording("swapped-ports"), "late"],
  partition: [
    5,
    run({
      servers: 5,
      steps: [
        { start: [5] },
        { pause: [5] },
        {
          partition: [
            [1, 2, 3],
            [4, 5],
          ],
        },
        { start: [1, 2, 3] },
      ],
    }),
    "link",
  ],
  side: [1, named("split-in-half"), "sid"],
  link: [
    3,
    run({ servers: 3, network: { cut: [{ from: 3 }] }, steps: [{ start: [1, 2, 3], for: 1000 }] }),
    "partition",
  ],
  pause: [5, named("paused-leader"), "down"],
  loss: [3, run({ servers: 3, network: { loss: 0.5, seed: 7 } }), "slow"],
  away: [4, run({ servers: 5, network: { latency: [1, 900], seed: 59 } }), "led"],
  silent: [3, recording("deposed-leader"), "away"],
  led: [3, run({ servers: 3, network: { latency: [1, 600], seed: 1 } }), "away"],
  leading: [5, run({ servers: 5, leader: 5, steps: [{ pause: [5] }, { resume: [5], for: 0 }] }), "down"],
  short: [1, loneVoter, "sid"],
  looking: [2, run({ servers: 3, steps: [{ start: [1, 2], for: 100 }] }), "short"],
  "seen-late": [2, lateVoter, "uncounted"],
  follower: [1, recording("three-confluent", "odd logs cut"), "looking"],
  "no-election": [1, cutFollower, "short"],
  unknown: [2, recording("3.5.8-seq3-leader-killed", "all logs cut"), "sid"],
};

sampleEach(Object.entries(losses))("the reason %s is given and checked", async (reason, [sid, trace, wrong]) => {
  const lines = await trace();
  const explained = explainLines(lines);
  const loss = explained.losses.find(({ sids }) => sids.includes(sid));
  expect(loss?.reason).toBe(reason);
  expect([...findExplanationFaults(explained), ...findElectionTableFaults(lines)]).toEqual([]);
  const altered = explained.losses.map((one) => (one === loss ? { ...one, reason: wrong } : one));
  expect(findExplanationFaults({ ...explained, losses: altered }).join()).toContain(`the reason is "${wrong}"`);
});

const obstacles: Record<Obstacle["kind"], readonly [run: Run, text: string, wrong: Obstacle["kind"]]> = {
  unreachable: [cutFollower, "S1 stays LOOKING: it cannot reach the leader, S5.", "not-joined"],
  unconfirmed: [
    led(3, 3, { fail: [1] }, cut(1, 2), { restart: [1] }),
    "S1 stays LOOKING: a quorum of other servers must confirm that S3 leads, and it can reach too few.",
    "unreachable",
  ],
  ahead: [
    run({ servers: { 1: "4:9", 2: 0, 3: 0 }, steps: [{ start: [2, 3] }, { start: [1] }] }),
    "S1 stays LOOKING: it has accepted a higher epoch than the leader, S3, so it cannot follow it.",
    "unreachable",
  ],
  "not-joined": [
    led(3, 3, { fail: [1] }, { restart: [1], for: 1 }),
    "S1 stays LOOKING: it has not joined the leader, S3, yet.",
    "unconfirmed",
  ],
  "too-few": [
    led(weighted(7, 1, 1), 3, { fail: [1] }),
    "The voting weight of these servers is 2 of 9 (5 needed).",
    "side",
  ],
  side: [
    named("split-in-half"),
    "S1 and S2 stay LOOKING: the running servers on their side of the network have only 2 of 4 votes.",
    "too-few",
  ],
};

slowTest.each([
  ["LossReason", "src/core/explain/losses/statements.ts", losses],
  ["Obstacle", "src/core/trace/trackers/stuck-servers.ts", obstacles],
])("each %s has an example", async (type, file, examples) => {
  expect(Object.keys(examples).sort()).toEqual(await listUnionMembers(file, type));
});

sampleEach(Object.entries(obstacles))("the obstacle %s is given and checked", async (kind, [trace, text, wrong]) => {
  const lines = await trace();
  const explained = explainLines(lines);
  expect(explained.steps.findLast((one) => one.kind === "stuck")).toMatchObject({ obstacle: { kind } });
  expect(explained.text).toContain(text);
  expect([...findExplanationFaults(explained), ...findElectionTableFaults(lines)]).toEqual([]);
  const steps = explained.steps.map((one) =>
    one.kind === "stuck" ? { ...one, obstacle: { ...one.obstacle, kind: wrong } as Obstacle } : one,
  );
  expect(findExplanationFaults({ ...explained, steps }).join()).toContain(`the obstacle is "${wrong}"`);
});

test("the referee catches this fault: a cut-off follower is told that it has too few votes", async () => {
  const explained = explainLines(await cutFollower());
  const support = { unit: "votes", have: 1, need: 3, of: 5 } as const;
  const steps = explained.steps.map((one) =>
    one.kind === "stuck" ? { ...one, kind: "no-quorum" as const, support } : one,
  );
  expect(findExplanationFaults({ ...explained, steps }).join()).toContain(
    "not true that too few votes keep them LOOKING",
  );
});

test("the referee catches this fault: an observer's vote is taken as the best vote", async () => {
  const explained = explainLines(await loneVoter());
  const winner = explained.raw.all("vote", 4).at(-1)?.vote ?? null;
  expect(winner?.leader).toBe(3);
  const altered = explained.losses.map((one) => ({ ...one, winner }));
  expect(findExplanationFaults({ ...explained, losses: altered }).join()).toContain("compared with the best vote");
});
