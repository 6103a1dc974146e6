/** Logs of several servers that were not written at the same time. */
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";

const hour = 3600;

/** Returns the lines that S1 or S2 logs for an election that S2 wins. */
const election = (sid: number, from: number): LogEntry[] => [
  [from, `New election. My id = ${sid}, proposed zxid=0x0`],
  notificationEntry(from + 0.1, sid),
  notificationEntry(from + 0.11, 3 - sid),
  ...(sid === 1 ? [notificationEntry(from + 0.12, 1, "LOOKING", 2)] : []),
  [from + 0.4, sid === 1 ? "FOLLOWING" : "LEADING"],
  [
    from + 0.5,
    sid === 1
      ? "Peer state changed: following - broadcast"
      : "Have quorum of supporters, sids: [[1, 2],[1, 2]]; starting up and setting last processed zxid: 0x100000000",
  ],
  [from + 60, "Peer state changed: x"],
];

async function diagnoseTwoLogs(first: string, second: string) {
  const files = { "zk1.log": first, "zk2.log": second };
  const { code, out, err } = await run(["diagnose", "zk1.log", "zk2.log", "--json"], { files });
  const { findings, verdict } = JSON.parse(out) as { findings: { kind: string }[]; verdict: object };
  return { code, kinds: findings.map(({ kind }) => kind), verdict, err };
}

test("logs with no time in common are not compared", async () => {
  const nextDay = logOf(2, ...election(2, 0))
    .replaceAll("2026-11-22", "2026-11-23")
    .replaceAll("n.round:0x1", "n.round:0x5");
  expect(await diagnoseTwoLogs(logOf(1, ...election(1, 0)), nextDay)).toEqual({
    code: 4,
    kinds: ["other-times"],
    verdict: { kind: "undecided", doubt: { why: "times" } },
    err: "",
  });
});

slowTest("the same votes hours or years apart show that the clocks differ", async () => {
  const one = logOf(1, ...election(1, 0));
  const zone = await diagnoseTwoLogs(one, logOf(2, ...election(2, 8 * hour)));
  expect(zone).toMatchObject({ code: 0, kinds: [] });
  expect(zone.err).toContain("the timestamps of S2 are 8 h later than those of S1, because the time zones differ");
  const half = await diagnoseTwoLogs(one, logOf(2, ...election(2, 5.5 * hour)));
  expect(half.err).toContain("5 h 30 min later");
  const wrong = await diagnoseTwoLogs(one, logOf(2, ...election(2, 8 * hour + 100)));
  expect(wrong.err).toMatch(/the clock of S2 is \d+ ms ahead/);
  const unset = await diagnoseTwoLogs(one, logOf(2, ...election(2, 0)).replaceAll("2026-11-22", "1970-01-01"));
  expect(unset).toMatchObject({ code: 0, kinds: [] });
});

test("a log that continues in another file covers the time of both files", async () => {
  const files = {
    "zk1.log.1": logOf(1, ...election(1, 0)),
    "zk1.log": logOf(1, ...election(1, 5 * hour)),
    "zk2.log": logOf(2, ...election(2, 0), ...election(2, 5 * hour)),
  };
  const { out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out).not.toContain("periods that do not overlap");
});

test("without dates, a log that begins after midnight is not a day behind", async () => {
  const atNight = (sid: number) =>
    logOf(sid, ...election(sid, 0)).replaceAll(
      /^2026-11-22 10(:\d\d:\d\d),(\d+) .*?\] - (?!WARN)/gm,
      `00$1.$2 [QuorumPeer[myid=${sid}]] INFO  o.a.z.s.q.QuorumPeer - `,
    );
  const evening = "23:59:59.000 [QuorumPeer[myid=1]] INFO  o.a.z.s.q.QuorumPeer - LOOKING\n";
  expect(await diagnoseTwoLogs(evening + atNight(1), atNight(2))).toMatchObject({ code: 0, err: "" });
});
