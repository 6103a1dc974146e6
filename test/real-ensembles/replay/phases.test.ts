import { describe, expect, test } from "vitest";
import { election, S1, S2, S3, type Script, second, trace } from "./support/script.ts";

const phasesOf = (sid: number, script: Script) =>
  trace(script)
    .events("phase", sid)
    .map(({ phase, detail }) => ({ phase, ...detail }));

test("each phase appears once, with the details that are known by then", () => {
  const script = [
    election(3, 1),
    S3.enters("LEADING", "synchronization"),
    S3.hasQuorum([1, 3], 4),
    S1.enters("FOLLOWING", null),
    S1.enters("FOLLOWING", "discovery"),
    S1.enters("FOLLOWING", "synchronization"),
    S1.syncs(7n),
    S1.enters("FOLLOWING", "synchronization", "DIFF"),
    S1.enters("FOLLOWING", "broadcast"),
    S1.enters("FOLLOWING", "broadcast"),
  ];
  expect(phasesOf(1, script)).toStrictEqual([
    { phase: "discovery", leader: 3 },
    { phase: "synchronization", leader: 3, zxid: 7n, mode: "DIFF" },
    { phase: "broadcast", leader: 3, zxid: 7n, epoch: 4 },
  ]);
  expect(phasesOf(3, script)).toStrictEqual([{ phase: "synchronization", leader: 3 }]);
});

test("a leader's second term does not inherit the epoch of its first", () => {
  const script = [S3.winsWith(1), S3.hasQuorum([1, 3]), S3.winsWith(1, second), S3.enters("LEADING", "broadcast")];
  expect(phasesOf(3, script)).toStrictEqual([{ phase: "broadcast", leader: 3 }]);
});

test.each([
  ["discovery", 0],
  ["broadcast", 4],
] as const)("a follower in the phase %s has epoch %i", (phase, epoch) => {
  const script = [election(3, 1), S3.hasQuorum([1, 3], 4), S1.enters("FOLLOWING", phase), S1.looks()];
  expect(trace(script).events("vote", 1).at(-1)?.vote).toMatchObject({ leader: 1, peerEpoch: epoch });
});

test("a follower keeps its epoch if no log shows the new one", () => {
  expect(
    trace([S1.elects(3, second), S1.enters("FOLLOWING", "broadcast"), S1.looks()]).result.servers[0]?.currentEpoch,
  ).toBe(1);
});

test("phases appear only once the leader is known", () => {
  const serves = S1.enters("FOLLOWING", "broadcast");
  expect(phasesOf(1, [serves, S1.looks(), serves, S1.elects(3), serves])).toEqual([{ phase: "broadcast", leader: 3 }]);
});

test.each([
  [5n, 5n, undefined],
  [5n, 8n, [[6n, 8n]]],
  [1n, 8n, [[2n, 8n]]],
  [5n, 0x100000002n, [[0x100000001n, 0x100000002n]]],
  [null, 8n, undefined],
])("the data tree after a truncation to %s, with a snapshot up to %s", (kept, zxid, inTree) => {
  const script = [
    S1.elects(3),
    S1.syncs(kept, "TRUNC"),
    S1.logs({ kind: "loaded", zxid }),
    S1.enters("FOLLOWING", "synchronization", "TRUNC"),
    S1.enters("FOLLOWING", "broadcast"),
  ];
  expect(phasesOf(1, script).map((phase) => phase.inTree)).toEqual([undefined, inTree]);
});

describe("before 3.6", () => {
  const old = { release: "3.4.6" } as const;
  const quorum = S3.hasQuorum([2, 3]);

  test.each<[string, Script, string[]]>([
    ["waits for the quorum", S1.syncs(0n), ["synchronization"]],
    ["serves when the quorum is there", [S1.syncs(0n), quorum], ["synchronization", "broadcast"]],
    ["serves at once if it is late", [quorum, S1.syncs(0n)], ["synchronization", "broadcast"]],
    ["ignores another leader's quorum", [S1.syncs(0n), S2.hasQuorum([2, 3])], ["synchronization"]],
    ["ignores its leader's other lines", [S1.syncs(0n), S3.accepts(2)], ["synchronization"]],
    ["does not serve once it looks again", [S1.syncs(0n), S1.looks(), quorum, S1.syncs(0n)], ["synchronization"]],
    [
      "must synchronize again in a new term",
      [S1.syncs(0n), election(3, 1, { ...old, ...second }), quorum],
      ["synchronization"],
    ],
    [
      "gets no inferred phases if it logs its own",
      [S1.enters("FOLLOWING", "discovery"), S1.syncs(0n), quorum],
      ["discovery"],
    ],
  ])("a follower %s", (_, script, phases) => {
    expect(phasesOf(1, [election(3, 1, old), script]).map(({ phase }) => phase)).toEqual(phases);
  });

  test.each([
    ["3.4.6", [{ phase: "broadcast", leader: 3, epoch: 1 }]],
    ["3.6.0", []],
  ] as const)("a leader's quorum stands for its broadcast phase: %s", (release, phases) => {
    expect(phasesOf(3, [S3.winsWith(2, { release }), quorum])).toEqual(phases);
  });

  test("a follower's synchronization has the logged mode", () => {
    expect(phasesOf(1, [S1.elects(3, old), S1.syncs(7n, "SNAP")])).toEqual([
      { phase: "synchronization", leader: 3, zxid: 7n, mode: "SNAP" },
    ]);
  });
});
