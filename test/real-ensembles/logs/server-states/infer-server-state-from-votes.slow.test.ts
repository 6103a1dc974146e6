import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { recordings } from "../support/recordings.ts";

interface ListedElection {
  readonly looking: readonly { sid: number; reason: string }[];
  readonly outcome: object;
}

/** Returns the elections found in a recording when only the lines that match `kept` are read. */
async function listElections(name: string, kept: RegExp): Promise<ListedElection[]> {
  const logs = recordings.find((one) => one.name === name)?.logs ?? [];
  const lines = (text: string) => text.split("\n").filter((line) => kept.test(line));
  const files = Object.fromEntries(logs.map(({ file, text }) => [file, `${lines(text).join("\n")}\n`]));
  const { out } = await run(["trace", ...Object.keys(files), "--list", "--json"], { files });
  return JSON.parse(out) as ListedElection[];
}

const outcomes = (all: readonly ListedElection[]) =>
  all.map(({ looking, outcome }) => ({ looking: looking.map(({ sid }) => sid).sort(), outcome }));

describe("filtered logs show the same elections as the whole log", () => {
  test.each([
    ["states and votes", /LOOKING$|FOLLOWING$|LEADING$|Notification: |Starting quorum peer|Have quorum/],
    ["states in any line", /LOOKING|FOLLOWING|LEADING/],
    ["votes", /Notification: /],
    ["votes and notification timeouts", /Notification/],
    ["only the lines of FastLeaderElection", /FastLeaderElection/],
  ])("%s", async (_, kept) => {
    for (const name of ["leader-crash", "rejoin-established", "no-quorum"]) {
      const whole = outcomes(await listElections(name, /^/));
      expect(outcomes(await listElections(name, kept)), name).toEqual(whole);
    }
  });
});

test("no reason is reported that the lines do not show", async () => {
  const reported = (await listElections("rejoin-established", /Notification: /)).map(
    ({ looking }) => looking[0]?.reason,
  );
  expect(reported).toEqual(["start", "start", "start", "left", "restart"]);
  const own = `2026-12-24 09:57:48,120 [myid:1] - INFO  [X:Y@1] - Notification: my state:LOOKING; n.sid:1, n.state:LOOKING, n.leader:1, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x100000002, message format version:0x2, n.config version:0x0\n`;
  expect((await run(["trace", "-", "--list"], { stdin: own })).out).toMatch(/,120 {2}S1 +in progress/);
});
