import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { follows, looks, losesLeader, rejoins } from "../../support/ensemble-logs.ts";
import type { LogEntry } from "../../support/log-builder.ts";
import { logsOf } from "../../support/small-ensembles.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const dies = (at: number, cause = "java.lang.NullPointerException"): LogEntry => [
  at,
  "Severe unrecoverable error, from thread : SyncThread:1",
  cause,
];
const diesOnLoss = (at: number) => [losesLeader(at), dies(at + 0.01)];
const diesByItself = (at: number): LogEntry[] => [dies(at), [at + 0.01, "shutdown Follower"]];
const thenRejoins = (lines: (at: number) => LogEntry[], ...times: number[]) =>
  times.flatMap((at) => [...lines(at), ...rejoins(at + 1, 1, 3)]);

async function deadThreadsIn(...entries: LogEntry[]) {
  const { findings } = await diagnoseFiles(logsOf({ 1: [...follows(0, 1, 3), ...entries] }));
  return findings.filter(({ kind }) => kind === "ended");
}

describe("a request thread that died four times", () => {
  test.each<[string, (at: number) => LogEntry[]]>([
    ["just after the loss of the leader", diesOnLoss],
    ["on the closed connection", (at) => [dies(at, "java.net.SocketException: Socket closed")]],
  ])("%s is resolved if the server served again", async (_, lines) => {
    expect(await deadThreadsIn(...thenRejoins(lines, 60, 120, 180, 240))).toMatchObject([
      { severity: "note", past: true, count: 4, lostLeader: true },
    ]);
  });

  const firstThree = thenRejoins(diesOnLoss, 60, 120, 180);

  sampleEach<[string, LogEntry[]]>([
    ["the server has not served since", [...firstThree, ...diesOnLoss(240), ...looks(241, 1)]],
    ["its death ended the role each time", thenRejoins(diesByItself, 60, 120, 180, 240)],
    ["its death ended the role once", [...thenRejoins(diesByItself, 30), ...firstThree]],
    ["it once died long after the loss", [...firstThree, losesLeader(240), dies(270), ...rejoins(271, 1, 3)]],
    ["it once died in the next role", [...firstThree, ...thenRejoins(diesByItself, 183)]],
  ])("is an error if %s", async (_, entries) => {
    expect(await deadThreadsIn(...entries)).toMatchObject([{ severity: "error", count: 4 }]);
  });
});
