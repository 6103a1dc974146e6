import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { follows, looks, losesLeader, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";

async function reportOf(files: Record<string, string>, ...options: string[]): Promise<string> {
  const { out } = await run(["diagnose", ...Object.keys(files), ...options], { files });
  return out.replace(/\s+/g, " ");
}

test("a follower that serves at the end is no sign of a missing leader", async () => {
  const timedOut = [
    starts(0, 2),
    ...follows(0, 2, 3),
    losesLeader(900, "java.net.SocketTimeoutException: Read timed out"),
  ];
  const serving = await reportOf({ "zk2.log": logOf(2, ...timedOut, ...follows(900, 2, 3)) });
  expect(serving).toContain("S2 is in sync with a leader.");
  expect(serving).not.toContain("not show a leader");
  expect(await reportOf({ "zk2.log": logOf(2, ...timedOut, ...looks(900, 2)) })).not.toContain("in sync");
});

test("another server's vote shows that it follows only for a short time", async () => {
  const joins: LogEntry[] = [
    starts(0, 1),
    ...looks(0, 1),
    notificationEntry(0, 2, "LEADING", 2),
    notificationEntry(0, 3, "FOLLOWING", 2),
    [0.2, "FOLLOWING"],
    [0.5, "Peer state changed: following - broadcast"],
  ];
  const serviceAt = async (seconds: number) => {
    const log = logOf(1, ...joins, [seconds, "Established session 0x1000a1b2c3d0001 with negotiated timeout 30000"]);
    return JSON.parse(await reportOf({ "zk1.log": log }, "--json")).service;
  };
  expect(await serviceAt(5)).toMatchObject({ leader: 2, following: [1, 3] });
  expect(await serviceAt(36_000)).toMatchObject({ leader: 2, following: [1], isSeen: true });
});

test("the commit of a session does not show whether a server follows or observes", async () => {
  const commits = (sid: number) =>
    [1, 2, 3]
      .map((n) => {
        const where = `CommitProcessor:${sid}:${sid === 3 ? "Leader" : "Learner"}SessionTracker@116`;
        return `2026-11-22 10:00:0${n},00${sid} [myid:${sid}] - INFO  [${where}] - Committing global session 0x1000014971b000${n}\n`;
      })
      .join("");
  const logs = Object.fromEntries([1, 2, 3, 4].map((sid) => [`zk${sid}.log`, commits(sid)]));
  expect(await reportOf(logs)).toContain("S3 leads, and S1, S2 and S4 follow or observe.");
  const config = cfg([1, 2, 3], "server.4=zk4:2888:3888:observer");
  expect(await reportOf({ ...logs, "zoo.cfg": config })).toContain("S3 leads, and S1 and S2 follow. S4 observes.");
});
