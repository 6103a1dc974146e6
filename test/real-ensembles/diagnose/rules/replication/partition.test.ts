/** Tests leaders and followers that fail to connect or that disconnect. Each cause gives one finding. */
import { describe, expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const times = [0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6];
const timeoutLines = (each: (at: number) => LogEntry[]) =>
  times.flatMap((at): LogEntry[] => [...each(at), [at + 0.01, `Notification time out: ${at * 2000} ms`]]);
const leaderLostLine = (at: number, cause = "java.io.EOFException"): LogEntry => [
  at,
  "Exception when following the leader",
  cause,
];

/** Returns the log line for a vote that is received from server `from` in the given round. */
const voteLine = (
  at: number,
  from: number,
  leader: number,
  round: number,
  my = "LOOKING",
  state = "LOOKING",
): LogEntry => {
  const [, text] = notificationEntry(at, from, state, leader);
  return [at, text.replace("n.round:0x1", `n.round:0x${round}`).replace("my state:LOOKING", `my state:${my}`)];
};

async function findRootCauses(files: Readonly<Record<string, string>>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: { kind: string; explained?: true }[] };
  return { code, findings: findings.filter(({ explained }) => !explained) };
}

test("a leader that lost all followers at once is reported together with their timeouts", async () => {
  const reason = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]";
  const files = {
    "zoo.cfg": cfg([1, 2, 3]).replace("syncLimit=5", "syncLimit=2"),
    "zk1.log": logOf(1, leaderLostLine(10, "java.net.SocketTimeoutException: Read timed out")),
    "zk3.log": logOf(3, [0, "LEADING"], [10.5, reason]),
  };
  const { findings } = await diagnoseTexts(files);
  expect(findings).toMatchObject([{ kind: "leader-silent", sids: [1], leader: 3, alone: true, ticks: 2 }]);
});

test.each([
  ["a line says that they were synchronised", 100, [[11, "Learner received UPTODATE message"]]],
  ["they had followed for long", 1000, []],
] as const)("a repeatedly lost leader is one finding with a count if %s", async (_, again, more) => {
  const out = "java.net.SocketTimeoutException: Read timed out";
  const reason = "Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]";
  const follower = (sid: number) =>
    logOf(sid, leaderLostLine(1, out), [2, "LOOKING"], [10, "FOLLOWING"], ...more, leaderLostLine(again, out), [
      again + 1,
      "LOOKING",
    ]);
  const files = {
    "zk1.log": follower(1),
    "zk2.log": follower(2),
    "zk3.log": logOf(3, [0, "LEADING"], [1.5, reason], [2, "LOOKING"], [10, "LEADING"], [again + 0.5, reason]),
  };
  const { findings } = await diagnoseTexts(files);
  const [found, ...others] = findings.filter(({ kind }) => kind !== "no-quorum");
  expect(found).toMatchObject({ kind: "leader-silent", sids: [1, 2], leader: 3, count: 2 });
  expect(others).toEqual([]);
});

describe("a leader that failed", () => {
  test("is reported in an excerpt if all followers lose it twice at the same moment", async () => {
    const files = {
      "zk1.log": logOf(1, leaderLostLine(0), leaderLostLine(420)),
      "zk2.log": logOf(2, leaderLostLine(0.01), leaderLostLine(420.3)),
    };
    expect(await findRootCauses(files)).toMatchObject({
      code: 1,
      findings: [{ kind: "leader-lost", sids: [1, 2], times: 2, together: true }],
    });
  });

  test("is not reported if a rolling restart loses a different leader each time", async () => {
    const files = {
      "zk1.log": logOf(1, leaderLostLine(0), leaderLostLine(40)),
      "zk2.log": logOf(2, leaderLostLine(0.01)),
    };
    expect(await findRootCauses(files)).toEqual({ code: 4, findings: [] });
  });
});

describe("a follower that leaves a stable leader", () => {
  const visit = (at: number): LogEntry[] => [
    [at, "LOOKING"],
    voteLine(at + 0.1, 3, 3, 7, "LOOKING", "LEADING"),
    [at + 0.2, "FOLLOWING"],
    [at + 0.3, "Getting a diff from the leader 0x200000004"],
    leaderLostLine(at + 1),
  ];

  test("is reported if that happens repeatedly", async () => {
    const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, ...[0, 20, 40].flatMap(visit)) });
    expect(findings).toMatchObject([{ kind: "follower-returns", sids: [3], follower: 1, count: 3 }]);
  });

  test("is not reported if the leader exited each time, the follower led in between, or hours passed", async () => {
    const leads = (at: number): LogEntry[] => [
      [at + 2, "LOOKING"],
      [at + 3, "LEADING"],
    ];
    const all = [0, 60, 120].flatMap((at) => [...visit(at), ...leads(at)]);
    expect((await diagnoseTexts({ "zk1.log": logOf(1, ...all) })).findings).toEqual([]);
    const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, ...[0, 3600, 7200].flatMap(visit)) });
    expect(findings.map(({ kind }) => kind)).not.toContain("follower-returns");
  });

  test("is a past problem if it stays in the end", async () => {
    const stays: LogEntry[] = [
      ...visit(60).slice(0, -1),
      [400, "Snapshotting: 0x200000009 to /data/version-2/snapshot.2"],
    ];
    const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, ...[0, 20, 40].flatMap(visit), ...stays) });
    expect(findings).toMatchObject([{ kind: "follower-returns", severity: "note", past: true }]);
  });

  test("is reported if it leaves while it receives a snapshot", async () => {
    const loads = (at: number): LogEntry[] =>
      visit(at).map((said) => (said[1].startsWith("Getting") ? [said[0], "Getting a snapshot from leader"] : said));
    const { findings } = await diagnoseTexts({ "zk1.log": logOf(1, ...[0, 20].flatMap(loads)) });
    expect(findings).toMatchObject([{ kind: "cannot-follow", sids: [1], leader: 3, cause: "closed" }]);
  });
});

test("voters that switch to another candidate as a leader is elected are reported", async () => {
  const leader: LogEntry[] = [
    [0, "LOOKING"],
    voteLine(0.1, 1, 3, 5),
    voteLine(0.1, 2, 3, 5),
    [0.3, "LEADING"],
    [0.4, "Follower sid: 1 : info : zk1:2888:3888:participant"],
    voteLine(0.5, 2, 4, 5, "LEADING"),
    [60.3, "Unexpected exception", "java.lang.InterruptedException: Timeout while waiting for epoch from quorum"],
  ];
  const { findings } = await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3, 4, 5]), "zk3.log": logOf(3, ...leader) });
  expect(findings).toMatchObject([{ kind: "never-synchronised", late: [1], deserted: { by: [2], to: 4 } }]);
  const again = leader.map((said) => (said[0] === 0.5 ? voteLine(0.5, 2, 2, 6, "LEADING") : said));
  const other = await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3, 4, 5]), "zk3.log": logOf(3, ...again) });
  expect(other.findings[0]).not.toHaveProperty("deserted");
});

describe("a server that hears a leader but cannot join is reported", () => {
  const out = async (round: number, ids: readonly number[], more: (at: number) => LogEntry[] = () => []) => {
    const answers = (at: number) => [
      voteLine(at, 3, 3, 7, "LOOKING", "LEADING"),
      voteLine(at, 2, 3, round, "LOOKING", "FOLLOWING"),
      ...more(at),
    ];
    const log = logOf(1, [0, "LOOKING"], ...timeoutLines(answers));
    return (await diagnoseTexts({ "zoo.cfg": cfg(ids), "zk1.log": log })).findings;
  };

  test("if the followers report different rounds", async () => {
    const rounds = [2, 3].map((sid) => ({ sid, round: sid === 2 ? 8 : 7 }));
    expect(await out(8, [1, 2, 3])).toMatchObject([
      { kind: "left-out", sids: [1], leader: 3, why: { is: "rounds", rounds } },
    ]);
    expect((await out(7, [1, 2, 3]))[0]).not.toMatchObject({ why: { is: "rounds" } });
  });

  test("if the leader has no quorum either", async () => {
    const why = { is: "few", followers: [2], unheard: [5] };
    expect(await out(7, [1, 2, 3, 4, 5], (at) => [voteLine(at, 4, 4, 7)])).toMatchObject([{ kind: "left-out", why }]);
  });
});

describe("a server that leads without a quorum while another has one", () => {
  const leader: LogEntry[] = [
    [0, "LEADING"],
    [0.2, "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x200000000"],
  ];
  const later: LogEntry = [30, "Snapshotting: 0x200000009 to /data/version-2/snapshot.2"];
  const follower = logOf(1, [0, "FOLLOWING"], [0.1, "Getting a diff from the leader 0x1"], later);

  test("serves no clients, and is not a second ensemble", async () => {
    const log = `${logOf(3, [0, "LEADING"])}${logOf(2, ...leader)}${follower}`;
    const { findings } = await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3]), "all.log": log });
    expect(findings).toMatchObject([{ kind: "left-out", sids: [3], leader: 2, why: { is: "leads" } }]);
  });

  test("does not rule out a split brain, because the member lists may differ", async () => {
    const files = {
      "all.log": `${logOf(3, [0, "LEADING"])}${logOf(2, ...leader)}${follower}`,
      "zoo.cfg": cfg([1, 2, 3]),
    };
    const { out } = await run(["diagnose", "all.log", "zoo.cfg"], { files });
    expect(out).toContain("Effect: S3 serves no clients and does not count towards a quorum.\n");
  });

  test("may have stepped down since, if its log ends earlier", async () => {
    const logs = { "zk1.log": follower, "zk2.log": logOf(2, ...leader, later), "zk3.log": logOf(3, [0, "LEADING"]) };
    expect((await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3]), ...logs })).findings).toEqual([]);
  });
});

test("a clock that is set back during an election does not hide the cause", async () => {
  const unknown = (at: number): LogEntry[] =>
    [2, 3].map((to) => [
      at,
      `Cannot open channel to ${to} at election address zk${to}.example:3888`,
      `java.net.UnknownHostException: zk${to}.example`,
    ]);
  const log = logOf(1, [200, "LOOKING"], ...unknown(1), ...unknown(14), [14.1, "Notification time out: 25600 ms"]);
  const { findings } = await diagnoseTexts({ "zoo.cfg": cfg([1, 2, 3]), "zk1.log": log });
  expect(findings).toMatchObject([{ kind: "unresolved", sids: [1], peers: [2, 3] }]);
});

test("a pod that is not ready is explained by its log, however short", async () => {
  const unknown: LogEntry = [
    0.2,
    "Cannot open channel to 2 at election address zk-1.zk:3888",
    "java.net.UnknownHostException: zk-1.zk",
  ];
  const log = logOf(1, [0, "LOOKING"], [0.1, "New election. My id = 1, proposed zxid=0x0"], unknown);
  const text = `$ kubectl get pods\nNAME   READY   STATUS    RESTARTS   AGE\nzk-0   0/1     Running   0          4m\n$ kubectl logs zk-0\n${log}`;
  expect((await findRootCauses({ "pasted.txt": text })).findings).toMatchObject([{ kind: "unresolved", peers: [2] }]);
});
