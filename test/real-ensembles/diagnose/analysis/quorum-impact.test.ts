import { describe, expect, test } from "vitest";
import { ofKind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { repeatedRefusals } from "../support/case-inputs.ts";
import { looks } from "../support/ensemble-logs.ts";
import { type LogEntry, notificationEntry, timedOutEntry } from "../support/log-builder.ts";
import { logOf, slowWrite } from "../support/long-logs.ts";
import { aborts, cannotLoad, ensembleOf, logsOf, notServing, serves } from "../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const five = [1, 2, 3, 4, 5];
const timeouts = (...peers: number[]) =>
  [2, 20, 55].flatMap((seconds) => peers.map((peer) => timedOutEntry(seconds, peer)));
const session: LogEntry = [59, "Committing global session 0x1000000aa0001"];
const missesS3 = ensembleOf({ 1: repeatedRefusals(3) });

sampleEach<[string, Files, { without: number[]; unseen?: number[]; leader?: number }]>([
  ["nothing shows S2", missesS3, { without: [3], unseen: [2] }],
  ["only S1 answers", { ...missesS3, ...notServing(1) }, { without: [3], unseen: [2] }],
  ["S1 and S2 answer", { ...missesS3, ...notServing(1), ...notServing(2) }, { without: [3] }],
  ["S2 has just voted", ensembleOf({ 1: [...repeatedRefusals(3), notificationEntry(41, 2)] }), { without: [3] }],
  ["the others serve", ensembleOf({ 1: serves(1, ...repeatedRefusals(2)), 3: serves(3) }), { without: [2] }],
  [
    "S4 has another fault",
    ensembleOf({ 1: serves(1, ...repeatedRefusals(5)), 2: serves(2), 3: serves(3), 4: cannotLoad(50) }, five),
    { without: [4, 5] },
  ],
  [
    "S1 follows, and nothing shows the spare server",
    ensembleOf({ 1: serves(1, ...timeouts(5), session) }, five),
    { without: [5], unseen: [2, 4] },
  ],
  [
    "S1 follows, which proves a bare quorum",
    ensembleOf({ 1: serves(1, ...timeouts(4, 5), session) }, five),
    { without: [4, 5] },
  ],
  [
    "both ends of the link serve",
    ensembleOf({ 1: serves(1, ...timeouts(2)), 2: serves(2), 3: serves(3) }),
    { without: [] },
  ],
  [
    "S1 is cut off from the leader",
    ensembleOf({ 1: [...looks(0, 1), ...timeouts(3)], 2: serves(2), 3: serves(3) }),
    { without: [1] },
  ],
  [
    "S1 is cut off from a quorum",
    ensembleOf({ 1: [...looks(0, 1), ...timeouts(2, 3)], 2: serves(2), 3: serves(3) }),
    { without: [2, 3], leader: 3 },
  ],
])("a failed connection counts the remaining voters if %s", async (_, files, expected) => {
  const { findings } = await diagnoseFiles(files);
  const counts = ofKind("unreachable", findings).map(({ standing: { without, unseen, leader } }) => ({
    without,
    unseen,
    leader,
  }));
  expect(counts).toEqual([{ leader: null, ...expected }]);
});

test("a fault that costs no vote says nothing about the quorum", async () => {
  const { findings } = await diagnoseFiles(ensembleOf({ 1: serves(1, slowWrite(5)) }));
  expect(findings).toMatchObject([{ kind: "slow-disk" }]);
  expect(findings[0]).not.toHaveProperty("standing");
});

describe("a port that is in use", () => {
  const inUse = "java.net.BindException: Address already in use";
  const clientPort: LogEntry[] = [[30, "binding to port 0.0.0.0/0.0.0.0:2181"], ...aborts(30, inUse)];

  sampleEach<[string, Files, object]>([
    [
      "is a warning if the server was started twice",
      { ...logsOf({ 1: serves(1) }), "second.log": logOf(1, ...clientPort) },
      { severity: "warning", serves: true },
    ],
    ["is an error if the server does not serve", logsOf({ 1: clientPort }), { severity: "error" }],
    [
      "is an error if it is the election port",
      logsOf({ 1: serves(1, [30, "Exception while listening", inUse]) }),
      { severity: "error" },
    ],
    [
      "differs from a forbidden port, which is an error even if the server serves",
      {
        ...logsOf({ 1: serves(1) }),
        "second.log": logOf(1, ...clientPort).replace("Address already in use", "Permission denied"),
      },
      { severity: "error", port: "client" },
    ],
  ])("%s", async (_, files, expected) => {
    const { findings } = await diagnoseFiles({ ...ensembleOf({ 2: serves(2), 3: serves(3) }), ...files });
    expect(ofKind("cannot-bind", findings)).toMatchObject([expected]);
  });
});
