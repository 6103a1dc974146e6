/** Tests that no leader is elected without a quorum, and that all servers follow one leader once the failures end. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster, Server, Step } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { DecideEvent } from "../../../src/core/trace/format/events.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import type { Condition } from "../scenario/arbitrary.ts";
import { makeStartable, type Run, raiseEpochsToLeader, runOf, verifierOf } from "./arbitrary.ts";

/** Generates a random run together with a random order of its servers. */
const shuffled = runOf().chain((run) =>
  fc.shuffledSubarray(run.cluster.servers, { minLength: run.cluster.servers.length }).map((order) => ({ run, order })),
);

/** Picks servers from `list` in order, skipping each one that would complete a quorum. */
function pickLessThanQuorum(list: readonly Server[], all: readonly Server[]): Server[] {
  const verifier = verifierOf(all);
  const few: Server[] = [];
  for (const server of list) {
    if (!verifier.containsQuorum([...few, server].map(({ sid }) => sid))) few.push(server);
  }
  return few;
}

/** Restricts scenario steps to the servers in `allowed`. */
function restrictSteps(steps: readonly Step[], allowed: ReadonlySet<number>): Step[] {
  return steps.flatMap((step): Step[] => {
    const { action } = step;
    if (!("sids" in action)) return [step];
    const sids = action.sids.filter((sid) => allowed.has(sid));
    return sids.length > 0 ? [{ ...step, action: { ...action, sids } }] : [];
  });
}

/**
 * Returns scenario steps that end all failures. Afterwards the network is healed, and exactly the servers in `sids` are
 * up.
 */
function buildRecoverySteps(conditions: ReadonlyMap<number, Condition>, sids: ReadonlySet<number>): Step[] {
  const such = (...wanted: Condition[]) => [...conditions].filter(([, it]) => wanted.includes(it)).map(([sid]) => sid);
  const up = (...wanted: Condition[]) => such(...wanted).filter((sid) => sids.has(sid));
  const steps: Step["action"][] = [
    { kind: "heal" },
    { kind: "fail", sids: such("up", "paused").filter((sid) => !sids.has(sid)) },
    { kind: "resume", sids: up("paused") },
    { kind: "restart", sids: up("down") },
    { kind: "start", sids: up("absent") },
  ];
  return steps.filter((action) => !("sids" in action) || action.sids.length > 0).map((action) => ({ action }));
}

/**
 * Extends a run with scenario steps after which exactly the given servers are up, and lets its elections run to their
 * end.
 */
function addRecoverySteps({ cluster, conditions }: Run, up: readonly Server[]): Cluster {
  const steps = buildRecoverySteps(conditions, new Set(up.map(({ sid }) => sid)));
  const started = [...cluster.steps, ...steps].flatMap(({ action }) => (action.kind === "start" ? action.sids : []));
  const late = new Set(cluster.leader === null ? [] : started);
  return {
    ...cluster,
    servers: raiseEpochsToLeader(cluster.leader, cluster.servers.map(makeStartable)),
    until: "established",
    leader: late.size > 0 ? null : cluster.leader,
    steps: [...cluster.steps, ...steps],
  };
}

slowTest("too few participants for a quorum never decide on a leader", property, async () => {
  let most = 0;
  await fc.assert(
    fc.property(shuffled, ({ run: { cluster }, order }) => {
      const few = pickLessThanQuorum(order, cluster.servers);
      const steps = restrictSteps(cluster.steps, new Set(few.map(({ sid }) => sid)));
      fc.pre(steps.some(({ action }) => action.kind === "start"));
      most = Math.max(most, few.length);
      const decisions: DecideEvent[] = [];
      const result = simulate({ ...cluster, leader: null, steps }, (event) => {
        if (event.type === "decide") decisions.push(event);
      });
      expect(decisions).toEqual([]);
      expect(result.leader).toBeNull();
      for (const { state } of result.servers) expect(["LOOKING", "DOWN"]).toContain(state);
    }),
    sampleRuns(200),
  );
  expect(most).toBeGreaterThan(3);
});

test("servers that are cut off from every quorum never decide on a leader", property, async () => {
  await fc.assert(
    fc.property(shuffled, ({ run: { cluster }, order }) => {
      const groups: number[][] = [];
      for (let left = [...order]; left.length > 0;) {
        const few = pickLessThanQuorum(left, cluster.servers);
        groups.push((few.length > 0 ? few : left.slice(0, 0)).map(({ sid }) => sid));
        left = few.length > 0 ? left.filter((server) => !few.includes(server)) : [];
      }
      fc.pre(groups.flat().length === order.length);
      const steps: Step[] = [
        { action: { kind: "partition", groups } },
        { action: { kind: "start", sids: groups.flat() } },
        ...cluster.steps.filter(({ action }) => action.kind === "wait"),
      ];
      const result = simulate({ ...cluster, leader: null, steps }, (event) => expect(event.type).not.toBe("decide"));
      expect(result.servers.map(({ state }) => state)).toEqual(order.map(() => "LOOKING"));
    }),
    sampleRuns(100),
  );
});

slowTest("after the last fault, the running servers agree on one leader if they form a quorum", property, async () => {
  let elected = 0;
  let tooFew = 0;
  await fc.assert(
    fc.property(shuffled, fc.nat(3), ({ run, order }, down) => {
      const up = order.slice(Math.min(down, order.length - 1));
      const result = simulate(addRecoverySteps(run, up));
      const sids = new Set(up.map(({ sid }) => sid));
      const states = result.servers.filter(({ sid }) => sids.has(sid));
      if (!verifierOf(run.cluster.servers).containsQuorum(sids)) {
        tooFew++;
        for (const { sid, state } of states) expect({ sid, state }).toEqual({ sid, state: "LOOKING" });
        return;
      }
      elected++;
      expect(result.leader).not.toBeNull();
      const epoch = result.servers.find(({ sid }) => sid === result.leader)?.currentEpoch ?? -1;
      for (const { sid, state, leader, acceptedEpoch = 0 } of states) {
        // Skip a server that has accepted a higher epoch than the leader's. The quorum never heard of that epoch, so
        // the server can never follow.
        if (acceptedEpoch > epoch && state === "LOOKING") continue;
        const role = run.cluster.servers.find((server) => server.sid === sid)?.role;
        const expected = sid === result.leader ? "LEADING" : role === "observer" ? "OBSERVING" : "FOLLOWING";
        expect({ sid, state, leader }).toEqual({ sid, state: expected, leader: result.leader });
      }
    }),
    sampleRuns(300),
  );
  expect(elected).toBeGreaterThan(0);
  expect(tooFew).toBeGreaterThan(0);
});
