/** What `diagnose` says about the failures that an ensemble can still tolerate. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { broken, follows, leads, looks, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";
import { readSpecialLogs } from "../support/special-logs.ts";

type Files = Record<string, string>;

async function report(files: Files, ...flags: string[]): Promise<string> {
  return (await run(["diagnose", ...Object.keys(files), ...flags], { files })).out.replace(/\s+/g, " ");
}

const later: LogEntry = [300, "Purge task completed."];

describe("the end of one log shows a refused connection, and no leader", () => {
  const filesWith = (...more: LogEntry[]) => ({
    "zoo.cfg": cfg([1, 2, 3]),
    "zk1.log": logOf(1, refusedEntry(0, 3), refusedEntry(30, 3), ...more),
  });

  test("a server that no line shows is not counted on", async () => {
    const { findings } = await diagnoseTexts(filesWith());
    expect(findings).toMatchObject([{ kind: "unreachable", standing: { left: [1, 2], unseen: [2] } }]);
    expect(await report(filesWith())).toContain("Effect: S3 cannot vote. Caution:");
    expect(await report(filesWith(), "--lang", "zh-CN")).not.toMatch(/过半，.*解决方法/);
  });

  test("a server that answers a status request is counted on", async () => {
    const status = "$ echo srvr | nc zk2 2181\nThis ZooKeeper instance is not currently serving requests\n";
    expect(await report({ ...filesWith(), "status.txt": status })).toContain("S1 and S2 are just enough for a quorum");
  });

  test("a server that has just voted is counted on", async () => {
    expect(await report(filesWith(notificationEntry(30, 2)))).toContain("S1 and S2 are just enough for a quorum");
  });
});

test("a server that does not follow the leader is no spare, although no line says why", async () => {
  const files = {
    "zoo.cfg": cfg([1, 2, 3, 4, 5]),
    "zk1.log": logOf(1, ...follows(0, 1, 3), broken(20, 4, 1), later),
    "zk2.log": logOf(2, ...follows(0, 2, 3), broken(20, 4, 2), later),
    "zk3.log": logOf(3, ...leads(0, 3), broken(20, 4, 3), later),
    "zk4.log": logOf(4, ...follows(0, 4, 3)),
    "zk5.log": logOf(5, starts(295, 5), ...looks(299, 5), later),
  };
  const text = await report(files);
  expect(text).toMatch(/S4 has probably been down since \S+ 3 of 5 voting servers are up/);
  expect(text).toContain("S1, S2 and S3 are just enough for a quorum");
});

describe("S1 follows S3, and no log shows S2 at work", () => {
  function reportWithout(...down: number[]): Promise<string> {
    const refused = [200, 300].flatMap((seconds) => down.map((sid) => refusedEntry(seconds, sid)));
    const entries: LogEntry[] = [...follows(0, 1, 3), ...refused, [301, "Committing global session 0x1000000aa0001"]];
    return report({ "zoo.cfg": cfg([1, 2, 3, 4, 5]), "zk1.log": logOf(1, ...entries) });
  }

  test("S2 is no spare", async () => {
    expect(await reportWithout(5)).toContain("Effect: S5 cannot vote. Caution:");
  });

  test("S2 must be running if the leader has no quorum without it", async () => {
    expect(await reportWithout(4, 5)).toContain("S1, S2 and S3 are just enough for a quorum");
  });
});

test("one follower's log says that the member list may have changed, and how to count the quorum", async () => {
  const text = await report({ "zk1.log": readSpecialLogs("shrunk")["zk1.log"] ?? "" });
  expect(text).toContain("whether S4 and S5 still vote. To count the quorum, add the leader's zoo.cfg");
});

describe("S1 stops after a reconfiguration that may have removed it", () => {
  function filesOf(sids: readonly number[]): Files {
    const reconfigured: LogEntry = [20, "Restarting Leader Election"];
    const votes = sids.map((sid) => notificationEntry(0, sid, "LOOKING", 3));
    const connections = sids
      .filter((sid) => sid !== 3)
      .map((sid): LogEntry => [0.6, `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`]);
    const dropsS1: LogEntry[] = [
      [100, "Unexpected exception in LearnerHandler: ", "java.io.EOFException"],
      [100, "Synchronously closing socket to learner 1."],
    ];
    const logFor = (sid: number) => {
      const role = sid === 3 ? leads(0, 3) : follows(0, sid, 3);
      const entries = [starts(0, sid), ...role.toSpliced(3, 3, ...votes)];
      if (sid === 3) return logOf(sid, ...entries, ...connections, reconfigured, ...dropsS1, later);
      return logOf(sid, ...entries, reconfigured, ...(sid === 1 ? [] : [later]));
    };
    return Object.fromEntries(sids.map((sid) => [`zk${sid}.log`, logFor(sid)]));
  }

  test("two servers that are left have no spare either way", async () => {
    const files = filesOf([1, 2, 3]);
    expect(await report(files)).toContain("Either way, the next failure of a voting server stops the ensemble.");
    expect(await report(files, "--lang", "zh-CN")).toContain("无论是否改过");
  });

  test("three of four have no spare unless it was removed", async () => {
    const files = filesOf([1, 2, 3, 4]);
    expect(await report(files)).toContain("If the list is unchanged, the next failure stops the ensemble.");
    expect(await report(files, "--lang", "zh-CN")).toContain("如果没有改过");
  });

  test("four of five get no warning about the next failure", async () => {
    const text = await report(filesOf([1, 2, 3, 4, 5]));
    expect(text).toContain("The member list may have changed");
    expect(text).not.toContain("next failure");
  });
});
