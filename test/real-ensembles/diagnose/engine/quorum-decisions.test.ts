import { describe, expect, test } from "vitest";
import { addQuorumImpact } from "../../../../src/real-ensembles/diagnose/engine/quorum-impact.ts";
import { describeSituation, findIdleServers } from "../../../../src/real-ensembles/diagnose/engine/situation.ts";
import type { Situation } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { myidFiles, srvr } from "../support/case-inputs.ts";
import { follows, looks, starts } from "../support/ensemble-logs.ts";
import type { LogEntry } from "../support/log-builder.ts";
import { slowWrite } from "../support/long-logs.ts";
import { complete, readFacts, rulesWith } from "../support/sketches.ts";
import { cannotLoad, ensembleOf, logsOf, notServing, serves } from "../support/small-ensembles.ts";
import type { Files } from "../support/test-rule.ts";

const missesPeers = { servers: { absent: (finding: Finding) => ("peers" in finding ? finding.peers : []) } };
const rules = rulesWith({
  unreachable: missesPeers,
  tls: missesPeers,
  aborted: { tags: ["process-down"] },
  "cannot-bind": {},
  "cannot-follow": {},
  "scaled-down": {},
  "two-leaders": {},
  "duplicate-sid": {},
});

const five = [1, 2, 3, 4, 5];
const noLogs = ensembleOf({});
const allServe = ensembleOf({ 1: serves(1), 2: serves(2), 3: serves(3) });
const s1Looks = ensembleOf({ 1: looks(60, 1), 2: serves(2), 3: serves(3) });
const s1Alone = ensembleOf({ 1: looks(60, 1) });
const threeOfFive = ensembleOf({ 1: serves(1), 2: serves(2), 3: serves(3), 4: looks(60, 4), 5: looks(60, 5) }, five);
const misses = (sids: number[], peers: number[]): Partial<Finding> => ({ kind: "unreachable", sids, peers });

describe("the count of remaining voters", () => {
  async function count(sketch: Partial<Finding>, files: Files, without = [1]) {
    const facts = await readFacts(files);
    const [finding] = addQuorumImpact(
      [complete({ ...sketch, standing: facts.members.standing(without) } as Finding)],
      facts,
      rules,
    );
    return finding && "standing" in finding ? finding.standing : expect.fail("the finding has no count");
  }

  test.each<[string, Partial<Finding>, Files, number[]]>([
    ["an idle server misses one that serves", misses([4], [1]), threeOfFive, [4, 5]],
    ["it also misses an idle one", misses([4], [1, 5]), threeOfFive, [1, 5]],
    ["a working server misses it too", misses([2, 4], [1]), threeOfFive, [1]],
    ["the fault is in the handshake", { kind: "tls", sids: [4], peers: [1] }, threeOfFive, [1]],
    [
      "a server has exited without a finding",
      misses([1], [2]),
      ensembleOf({ 1: looks(0, 1), 3: cannotLoad(0) }),
      [2, 3],
    ],
    [
      "a server misses the leader, and has exited",
      misses([1], [3]),
      ensembleOf({ 1: cannotLoad(59), 2: serves(2), 3: serves(3) }),
      [1],
    ],
  ])("leaves out the right servers if %s", async (_, sketch, files, without) => {
    expect(await count(sketch, files)).toMatchObject({ without, leader: null });
  });

  test("is kept if the finding itself costs no vote", async () => {
    expect(await count({}, s1Looks, [])).toMatchObject({ without: [] });
  });

  test("names an unreachable leader only if a server is seen to follow it", async () => {
    const countWith = (s2: LogEntry[]) =>
      count(misses([1], [2, 3]), ensembleOf({ 1: looks(60, 1), 2: s2, 3: serves(3) }));
    expect(await countWith(serves(2))).toMatchObject({ elsewhere: [2, 3], leader: 3 });
    expect(await countWith([slowWrite(60)])).toMatchObject({ elsewhere: [2, 3], leader: null });
  });

  test("allows for a quorum of unreachable servers, but not of deleted pods", async () => {
    const findings = [complete({ kind: "scaled-down" }), complete(misses([1], [2, 3]))];
    expect(await count(misses([1], [2, 3]), s1Alone)).toMatchObject({ elsewhere: [2, 3] });
    expect(addQuorumImpact(findings, await readFacts(s1Alone), rules)[0]).toMatchObject({
      standing: { without: [2, 3], elsewhere: [] },
    });
  });

  test.each<[string, Files, number[], number[] | undefined]>([
    ["there are no logs", noLogs, [3], undefined],
    ["there is no quorum anyway", ensembleOf({ 1: looks(0, 1) }, five), [3, 4, 5], undefined],
    ["S2 logged 9 s ago", ensembleOf({ 1: looks(9, 1), 2: looks(0, 2) }), [3], undefined],
    ["S2 logged 10 s ago", ensembleOf({ 1: looks(10, 1), 2: looks(0, 2) }), [3], [2]],
    [
      "the spare servers follow in silence",
      ensembleOf({ 1: follows(0, 1, 3), 2: follows(0, 2, 3), 3: serves(3), 4: follows(0, 4, 3) }, five),
      [5],
      undefined,
    ],
  ])("doubts only the voters that it needs and does not see, if %s", async (_, files, peers, unseen) => {
    expect((await count(misses([1], peers), files)).unseen).toEqual(unseen);
  });
});

test.each<[Partial<Finding>, string]>([
  [{ sids: [1, 2] }, "warning"],
  [{ sids: [1] }, "error"],
  [{ inUse: false }, "error"],
  [{ past: true }, "error"],
])("while S2 serves, a client port that cannot be opened with %j is: %s", async (difference, severity) => {
  const finding = complete({ kind: "cannot-bind", port: "client", inUse: true, sids: [2], ...difference } as Finding);
  expect(addQuorumImpact([finding], await readFacts(s1Looks), rules)).toMatchObject([{ severity }]);
});

test.each<[string, Partial<Finding>[], Files, Partial<Situation>]>([
  ["a split has ended", [{ kind: "two-leaders", ended: true }], s1Looks, { spare: [1], isCertain: true }],
  [
    "one of two splits lasts",
    [{ kind: "two-leaders", ended: true }, { kind: "two-leaders" }],
    s1Looks,
    { spare: [], isCertain: false },
  ],
  ["a split is only a note", [{ kind: "two-leaders", severity: "note" }], allServe, { spare: [1, 2, 3] }],
  ["a server serves despite its error", [{}], allServe, { needed: [], running: [1, 2, 3] }],
  ["a server looks after its error", [{}], s1Alone, { running: [1] }],
  ["a server starts after its error", [{}], ensembleOf({ 1: [...looks(0, 1), starts(60, 1)] }), { running: [] }],
  ["a server synchronizes", [], ensembleOf({ 1: follows(0, 1, 3).slice(0, -1) }), { running: [1] }],
  ["a log shows no state", [], ensembleOf({ 1: [slowWrite(0)] }), { running: [] }],
  ["a server answers despite its error", [{}], { ...noLogs, ...notServing(1) }, { running: [] }],
  ["a server that answers has exited", [], { ...ensembleOf({ 1: cannotLoad(0) }), ...notServing(1) }, { running: [] }],
  ["a failed server may be part of an unseen quorum", [{ sids: [2] }], s1Alone, { spare: [1] }],
  [
    "a failed server has no log, and a leader is seen",
    [{ sids: [4] }],
    ensembleOf({ 1: serves(1), 2: serves(2), 3: serves(3) }, five),
    { spare: [4] },
  ],
  ["a pod is deleted", [{ kind: "scaled-down", missing: [3] }], noLogs, { needed: [1, 2] }],
  ["a server fails, and a myid file is not given", [{}], myidFiles(1, 2), { needed: [2, 3] }],
  ["a server fails, and an unknown one shares an id", [{}, { kind: "duplicate-sid" }], noLogs, { needed: [] }],
  [
    "one of the guessed members has failed",
    [{}],
    logsOf({ 1: cannotLoad(0), 2: [slowWrite(0)], 3: [slowWrite(0)] }),
    { needed: [2, 3] },
  ],
  ["only two members are guessed", [], logsOf({ 2: [slowWrite(0)], 3: [slowWrite(0)] }), { needed: [] }],
  [
    "only S2 rejects the leader's epoch",
    [
      { kind: "cannot-follow", cause: "unreachable" },
      { kind: "cannot-follow", cause: "leader-older", sids: [2] },
    ],
    noLogs,
    { higherEpoch: [2] },
  ],
])("the fixes know which servers run, are needed or are spare if %s", async (_, sketches, files, expected) => {
  expect(
    describeSituation({ causes: sketches.map(complete), explained: [] }, await readFacts(files), rules),
  ).toMatchObject(expected);
});

test("a server is not idle for being unreachable, or for another server's answer", async () => {
  const facts = await readFacts({ ...noLogs, ...notServing(1), "a.txt": srvr("zk2", "standalone") });
  expect(findIdleServers([complete(misses([1], [3]))], facts, rules)).toEqual([1]);
});
