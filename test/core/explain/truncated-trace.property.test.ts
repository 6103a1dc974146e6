/** Tests that the explanation of a truncated or incomplete trace is true of the events that the trace does have. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Explanation, Fact } from "../../../src/core/explain/explanation.ts";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import type { Header, TraceEvent, TraceLine } from "../../../src/core/trace/format/events.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import { zookeeperScenarios } from "../scenario/zookeeper-scenarios.ts";
import { runOf } from "../simulation/arbitrary.ts";
import { linesOf } from "./build-trace.ts";
import { explain, findFalseClaims } from "./checker/check-explanation.ts";

const builtins = zookeeperScenarios.map(({ name }) => ({ name, lines: linesOf(builtin(name) as Cluster) }));

/** Returns all trace lines that the claims of an explanation cite. */
function listCitedLines({ answer, parts, others }: Explanation): number[] {
  const claims = [answer, ...others, ...parts.flatMap(({ facts, step }) => [...facts, ...(step ? [step] : [])])];
  return claims.flatMap(({ events }) => events);
}

function checkTruncated(lines: readonly TraceLine[]): void {
  const explanation = explain(lines);
  expect(explanation.unknown).toContainEqual({ kind: "cut", line: lines.length });
  expect(Math.max(1, ...listCitedLines(explanation))).toBeLessThanOrEqual(lines.length);
  expect({ cut: lines.length, wrong: findFalseClaims(explanation, lines) }).toEqual({ cut: lines.length, wrong: [] });
}

/**
 * Returns positions at which to truncate a trace: for each pair of consecutive event types, its first or last
 * occurrence.
 */
function findTruncationPoints(lines: readonly TraceLine[], time: "first" | "last"): number[] {
  const between = (end: number) => `${lines[end - 1]?.type} ${lines[end]?.type}`;
  const ends = Array.from({ length: lines.length - 1 }, (_, at) => at + 1);
  // A Map keeps the last value for a repeated key, so reverse the list to get the first occurrences.
  return [...new Map((time === "last" ? ends : ends.toReversed()).map((end) => [between(end), end])).values()];
}

describe("the explanation of a truncated trace is true", () => {
  // Alternate between truncating at the first and at the last occurrence, from one scenario to the next.
  slowTest.each(builtins)("if $name is cut between any two kinds of event", ({ name, lines }) => {
    const time = builtins.findIndex((one) => one.name === name) % 2 === 0 ? "first" : "last";
    for (const end of findTruncationPoints(lines, time)) checkTruncated(lines.slice(0, end));
  });

  slowTest("if any simulation is cut at any point", property, async () => {
    await fc.assert(
      fc.property(runOf(), fc.nat(), ({ cluster }, cut) => {
        const lines = linesOf(cluster);
        checkTruncated(lines.slice(0, 1 + (cut % (lines.length - 1))));
      }),
      sampleRuns(150),
    );
  });
});

/**
 * Ways in which a trace made from logs may be incomplete. Each is a filter that returns true for the events to keep.
 */
const eventFilters: Record<string, (event: TraceEvent, sid: number) => boolean> = {
  "no sends": ({ type }) => type !== "send",
  "no tallies": ({ type }) => type !== "tally",
  "no receives": ({ type }) => type !== "receive",
  "no votes": ({ type }) => type !== "vote",
  "no steps": ({ type }) => type !== "step",
  "no states": ({ type }) => type !== "state",
  "no decisions": ({ type }) => type !== "decide",
  "no events of one server": (event, sid) => !("sid" in event) || event.sid !== sid,
  "no received notifications of one server": (event, sid) => event.type !== "receive" || event.sid !== sid,
  "only state changes": ({ type }) => type === "state",
  "only received notifications": ({ type }) => type === "receive",
};

function filterEvents(
  lines: readonly TraceLine[],
  source: Header["source"],
  keeps: (event: TraceEvent) => boolean,
): TraceLine[] {
  return lines
    .filter((line) => line.type === "trace" || line.type === "result" || keeps(line))
    .map((line) => (line.type === "trace" ? { ...line, source } : line));
}

/** Returns the sids that an event is about: its own server and, for a follower's Zab event, also the leader. */
function sidsOf(event: TraceEvent): number[] {
  if (event.type === "phase") return [event.sid, event.detail.leader];
  if (event.type === "epoch" || event.type === "logged") return [event.sid, event.leader];
  return "sid" in event ? [event.sid] : [];
}

/** Checks and returns the explanation of an incomplete trace: no entry may cite an event that contradicts it. */
function checkIncomplete(lines: readonly TraceLine[]): Explanation {
  const explanation = explain(lines);
  const { servers, answer, others } = explanation;
  for (const line of listCitedLines(explanation)) expect(lines[line - 1]?.type ?? "trace").not.toBe("trace");
  const leader = answer.kind === "none" ? undefined : answer.leader;
  expect(others.map(({ sid }) => sid)).toEqual(servers.map(({ sid }) => sid).filter((sid) => sid !== leader));
  const wrong = explanation.parts.flatMap(({ facts }) =>
    facts.flatMap((fact) => {
      const events = fact.events.map((line) => lines[line - 1] as TraceEvent);
      const sid = "sid" in fact ? fact.sid : undefined;
      // An entry about a server must cite at least one event of that server.
      const own = sid === undefined || events.some((event) => sidsOf(event).includes(sid));
      const from = "from" in fact && typeof fact.from === "number" ? fact.from : undefined;
      const isFrom = (event: TraceEvent) => "from" in event && event.from === from;
      const heard = from === undefined || events.some(isFrom);
      const at = !("t" in fact) || events.some((event) => event.t === fact.t);
      return own && heard && at ? [] : [fact];
    }),
  );
  expect(wrong).toEqual([]);
  for (const { facts } of explanation.parts) for (const fact of facts) checkVotes(fact, lines);
  for (const { own, events } of listOutvoted(explanation)) {
    const votes = events.map((line) => lines[line - 1]).filter((line) => line?.type === "vote");
    expect(votes.map((event) => event?.type === "vote" && event.vote)).toContainEqual(own);
  }
  return explanation;
}

function listOutvoted({ others }: Explanation): Explanation["others"] {
  return others.filter(({ own, criterion }) => own && ["peerEpoch", "zxid", "sid", "late"].includes(criterion));
}

/** Checks that the votes in an explanation entry are those that its cited events received or cast. */
function checkVotes(fact: Fact, lines: readonly TraceLine[]): void {
  const events = fact.events.map((line) => lines[line - 1]);
  const received = events.flatMap((event) => (event?.type === "receive" ? [event.vote] : []));
  const cast = events.flatMap((event) => (event?.type === "vote" ? [event.vote] : []));
  switch (fact.kind) {
    case "initial-vote":
      expect({ fact, cast }).toEqual({ fact, cast: [fact.vote] });
      break;
    case "vote-changed":
      if (fact.from !== null) expect({ fact, heard: received }).toEqual({ fact, heard: [fact.vote] });
      if (cast.length > 0) expect({ fact, cast }).toEqual({ fact, cast: [fact.vote] });
      break;
    case "election-joined":
      expect({ fact, heard: received, cast }).toEqual({
        fact,
        heard: [fact.received],
        cast: fact.vote ? [fact.vote] : [],
      });
      break;
    case "wait-broken":
      if (fact.from !== null) expect({ fact, heard: received }).toEqual({ fact, heard: [fact.better] });
      break;
    case "vote-lost":
    case "agreed":
    case "older-election":
      expect({ fact, heard: received }).toEqual({ fact, heard: [fact.vote] });
      break;
  }
}

/** Returns the line numbers of the trace's votes that no entry of the explanation cites. */
function findUncitedVotes(lines: readonly TraceLine[]): number[] {
  const cited = new Set(explain(lines).parts.flatMap(({ facts }) => facts.flatMap(({ events }) => events)));
  return lines.flatMap((line, at) => (line.type === "vote" && !cited.has(at + 1) ? [at + 1] : []));
}

describe("the explanation of a trace with missing events", () => {
  for (const [way, keeps] of Object.entries(eventFilters)) {
    test(`claims nothing unsupported if the trace has ${way}`, property, async () => {
      await fc.assert(
        fc.property(
          runOf(),
          fc.nat(),
          fc.constantFrom<Header["source"][]>("log", "simulation"),
          ({ cluster }, pick, source) => {
            const sid = cluster.servers[pick % cluster.servers.length]?.sid ?? -1;
            checkIncomplete(filterEvents(linesOf(cluster), source, (event) => keeps(event, sid)));
          },
        ),
        sampleRuns(20),
      );
    });
  }

  test("claims nothing unsupported if random events are missing", property, async () => {
    const kinds = new Set<Fact["kind"]>();
    let outvoted = 0;
    await fc.assert(
      fc.property(runOf(), fc.iterator(fc.nat(9), { minLength: Infinity }), ({ cluster }, chance) => {
        const lines = filterEvents(linesOf(cluster), "log", () => (chance.next().value ?? 0) > 0);
        const explanation = checkIncomplete(lines);
        for (const { kind } of explanation.parts.flatMap(({ facts }) => facts)) kinds.add(kind);
        outvoted += listOutvoted(explanation).length;
      }),
      sampleRuns(50),
    );
    expect([...kinds]).toEqual(expect.arrayContaining(["initial-vote", "vote-changed", "vote-lost", "agreed"]));
    expect(outvoted).toBeGreaterThan(0);
  });

  test("covers every vote, even if the notification that caused it is missing", property, async () => {
    await fc.assert(
      fc.property(runOf(), fc.iterator(fc.boolean(), { minLength: Infinity }), ({ cluster }, chance) => {
        const lines = filterEvents(
          linesOf(cluster),
          "log",
          ({ type }) => type !== "receive" || chance.next().value === true,
        );
        expect(findUncitedVotes(lines)).toEqual([]);
      }),
      sampleRuns(50),
    );
  });

  slowTest("reports which information is missing", property, () => {
    for (const { lines } of builtins) {
      const [header] = lines;
      if (header?.type !== "trace") throw new Error("no header");
      const heard = lines.flatMap((line) => (line.type === "receive" ? [line.sid] : []));
      const sids = [...new Set(heard)];
      for (const sid of sids) {
        const { unknown } = explain(filterEvents(lines, "log", (event) => !("sid" in event) || event.sid !== sid));
        const silent = unknown.flatMap((one) => (one.kind === "silent" ? one.sids : []));
        expect({ sid, silent: silent.includes(sid) }).toEqual({ sid, silent: true });
      }
      const { unknown } = explain(filterEvents(lines, "log", ({ type }) => type !== "send"));
      const fromOthers = lines.some((line) => line.type === "receive" && line.from !== line.sid);
      expect(unknown.some(({ kind }) => kind === "no-sends")).toBe(fromOthers);
    }
  });
});
