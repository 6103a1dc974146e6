/** Tests finding the first point at which two runs differ. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import {
  type FirstDivergence,
  findFirstDivergence,
  type ServerAction,
} from "../../../src/core/explain/what-if/first-difference.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { matchSteps, parseChanges } from "../../../src/core/scenario/what-if.ts";
import { applyChanges } from "../../../src/wiring/protocols/parse-scenario.ts";
import { property, runs } from "../../support/property-runs.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { read } from "../scenario/helpers.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { run, scenario } from "./what-if/run.ts";

/**
 * Describes what a server did in one of two runs. If it voted for the same candidate in both, the text includes the
 * deciding rule.
 */
function formatAction(done: ServerAction, _: number, both: readonly ServerAction[]): string {
  if (done.kind === "voted") {
    const leaders = both.map((one) => (one.kind === "voted" ? one.fact.vote?.leader : undefined));
    const rule = leaders[0] === leaders[1] && "comparison" in done.fact ? ` by ${done.fact.comparison?.rule}` : "";
    return `votes ${done.fact.vote?.leader}${rule}`;
  }
  if (done.kind === "settled") return `settles on ${done.fact.leader}`;
  return done.down ? "down" : `nothing after ${done.vote}`;
}

/** Formats the first difference between two runs, for example `parts 1/1, round 2, server 1: votes 2 / votes 4`. */
function formatDivergence(divergence: FirstDivergence | null): string {
  if (!divergence) return "same";
  if (divergence.kind === "leader") return `leader ${divergence.leaders.join(" / ")}`;
  const { parts, round, sid, deeds } = divergence;
  return `parts ${parts.map(String).join("/")}, round ${round}, server ${sid}: ${deeds.map(formatAction).join(" / ")}`;
}

function describeFirstDifference(cluster: Cluster, changes: string): string {
  const [one, other] = [run(cluster).explanation, run(applyChanges(cluster, parseChanges(changes))).explanation];
  return formatDivergence(findFirstDivergence(one, other, matchSteps(cluster, parseChanges(changes))));
}

sampleEach([
  // In round 2, every server receives every vote. S1 normally adopts (2, 8) by sid, but adopts (4, 9) if S4 has zxid 9.
  ["five-server-restart", "4.zxid=9", "parts 1/1, round 2, server 1: votes 2 / votes 4"],
  // Both runs have the same candidates, but different rules decide.
  ["five-server-restart", "1.zxid=3", "parts 1/1, round 2, server 1: votes 2 by sid / votes 2 by zxid"],
  ["five-server-restart", "2.epoch=5", "parts 1/1, round 2, server 1: votes 2 by sid / votes 2 by peerEpoch"],
  // Both runs have the same candidates and rules, but different zxids.
  ["five-server-restart", "4.zxid=6", "parts 1/1, round 1, server 4: votes 4 / votes 4"],
  ["five-server-restart", "5.zxid=6", "same"],
  ["five-server-restart", "5.up", "parts 1/1, round 1, server 5: down / votes 5"],
  ["five-server-restart", "3.up", "parts 1/1, round 1, server 1: votes 1 / nothing after null"],
  // The failure of S4 becomes a separate scenario step before the original one.
  ["five-server-restart", "4.down", "parts 1/2, round 1, server 4: votes 4 / down"],
  ["five-server-zxid-wins", "4.epoch=2", "parts 1/1, round 2, server 3: nothing after 3 / votes 4"],
  ["observer", "4.role=participant", "parts 1/1, round 1, server 4: nothing after null / votes 4"],
  ["late-joiner", "start=1+2+3+4+5", "parts 1/1, round 1, server 5: down / votes 5"],
  // S1 adopted the vote for S2 in the previous step. S3 starts only in the third step, and now no longer wins.
  ["five-server-cold-start", "2.zxid=1", "parts 3/3, round 2, server 1: votes 3 / nothing after 2"],
  // With S2 down, the changed scenario has no step that starts S2.
  ["five-server-cold-start", "2.down", "parts 2/null, round 1, server 2: votes 2 / down"],
])("%s with the change %s first differs at: %s", (name, changes, where) => {
  expect(describeFirstDifference(scenario(name), changes)).toBe(where);
});

test("two runs can have the same votes but different decisions", async () => {
  const servers = [1, 2, 3].map((sid) => ({ sid, group: 1 }));
  const cluster = await read(JSON.stringify({ servers, steps: [{ start: [1, 2] }] }), "cluster.json");
  // A weight of 2 out of 3 is a quorum, but 2 out of 7 is not.
  expect(describeFirstDifference(cluster, "3.weight=5")).toBe(
    "parts 1/1, round null, server 1: settles on 2 / nothing after 2",
  );
});

test("two runs can differ only in their final leader", () => {
  const { explanation } = run(scenario("five-server-restart"));
  const other = { ...explanation, leader: 1, answer: { kind: "in-office" as const, leader: 1, events: [] } };
  expect(formatDivergence(findFirstDivergence(explanation, other, [0]))).toBe("leader 2 / 1");
});

/** A refused change does not count as a run, and fast-check fails if it has to skip too many. */
function applyOrSkip(cluster: Cluster, change: string): Cluster {
  const changes = parseChanges(change);
  try {
    return applyChanges(cluster, changes);
  } catch (error) {
    fc.pre(!(error instanceof InputError));
    throw error;
  }
}

slowTest("a run does not differ from itself, and swapping two runs mirrors the result", property, async () => {
  const changes = fc.constantFrom("zxid=9", "epoch=7", "role=observer", "down", "up");
  let mirrored = 0;
  await fc.assert(
    fc.property(runOf({ maxSteps: 4 }), fc.nat(), changes, ({ cluster }, index, change) => {
      const one = run(cluster).explanation;
      const indexes = cluster.steps.map((_, step) => step);
      expect(findFirstDivergence(one, one, indexes)).toBe(null);
      const { sid } = cluster.servers[index % cluster.servers.length] ?? { sid: -1 };
      const other = run(applyOrSkip(cluster, `${sid}.${change}`)).explanation;
      const origins = matchSteps(cluster, parseChanges(`${sid}.${change}`));
      const inverse = indexes.map((step) => (origins.includes(step) ? origins.indexOf(step) : undefined));
      // An added step comes before a removed one, whichever run is the original.
      if (origins.includes(undefined) && inverse.includes(undefined)) return;
      const [there, back] = [findFirstDivergence(one, other, origins), findFirstDivergence(other, one, inverse)];
      expect(there?.kind).toBe(back?.kind);
      if (there?.kind !== "server" || back?.kind !== "server") return;
      mirrored++;
      const turned = { ...back, parts: [...back.parts].reverse(), deeds: [...back.deeds].reverse() };
      expect(turned).toEqual(there);
    }),
    { ...runs(100), maxSkipsPerRun: 1 },
  );
  expect(mirrored).toBeGreaterThan(10);
});
