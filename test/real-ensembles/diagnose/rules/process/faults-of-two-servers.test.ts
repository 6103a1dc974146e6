import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { myidFiles, serverLog, srvr, terminal } from "../../support/case-inputs.ts";
import { summarize } from "../../support/case-laws.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const reason = "Caused by: java.lang.IllegalArgumentException: myid file is missing";
const noProcess = (...hosts: string[]) => hosts.flatMap((host) => [`[root@${host} ~]# jps`, "2481 Jps"]);
const noPort = (host: string) => [
  `[root@${host} ~]# netstat -lnt`,
  "Proto Recv-Q Send-Q Local Address  Foreign Address  State",
  "tcp        0      0 0.0.0.0:22     0.0.0.0:*        LISTEN",
];
const crashing = (...sids: number[]) => [
  "$ kubectl get pods",
  "NAME   READY   STATUS   RESTARTS   AGE",
  ...[1, 2, 3].map(
    (sid) => `zk-${sid - 1}   ${sids.includes(sid) ? "0/1   CrashLoopBackOff   7" : "1/1   Running   0"}   15m`,
  ),
];
const failedProbe = "2m  Warning  Unhealthy  pod/zk-0  Liveness probe failed:";

describe("the missing myid file of S3", () => {
  sampleEach([
    ["explains that S3 has no process", noProcess("zk3"), []],
    ["does not hide that S2 has no process", noProcess("zk2"), ["error not-running [2]"]],
    ["does not hide that S2 has no process either", noProcess("zk2", "zk3"), ["error not-running [2,3]"]],
    ["may explain that an unknown host has no process", ["$ jps", "2481 Jps"], []],
    ["explains the closed port of S3", noPort("zk3"), []],
    ["does not hide the closed port of S2", noPort("zk2"), ["error not-listening [2]"]],
    ["explains that the pod of S3 exits", crashing(3), []],
    ["explains that all pods exit alike", crashing(1, 2, 3), []],
    ["does not hide that only the pod of S2 exits", crashing(2), ["error killed [2]"]],
    ["explains that S1 fails its probe without a quorum", [...crashing(1, 2, 3), failedProbe], []],
  ])("%s", async (_name, lines, others) => {
    const files = { ...serverLog(3, [0, "Invalid config, exiting abnormally", reason]), ...terminal(...lines) };
    expect((await diagnoseFiles(files)).findings.map(summarize)).toEqual(["error myid-missing [3]", ...others]);
  });
});

test("under a leader, the error of S3 does not explain that S1 fails its probe", async () => {
  const { findings } = await diagnoseFiles({
    ...serverLog(3, [0, "Invalid config, exiting abnormally", reason]),
    ...terminal(...crashing(1), failedProbe, srvr("zk2", "leader")),
  });
  expect(findings.map(summarize)).toContain("error killed [1]");
});

describe("a wrong id on the host of S3", () => {
  const bindFailure = (why: string) =>
    serverLog(2, [0, "Exception while listening", `java.net.BindException: ${why} (Bind failed)`]);

  sampleEach([
    ["not-in-list", myidFiles(1, 2, 4)],
    ["duplicate-sid", myidFiles(1, 2, 2)],
    ["cannot-bind", bindFailure("Cannot assign requested address")],
  ])("explains that S3 is down: %s", async (kind, files) => {
    for (const lines of [noProcess("zk3"), noPort("zk3"), crashing(3)]) {
      const { findings } = await diagnoseFiles({ ...files, ...terminal(...lines) });
      expect(findings.map((finding) => finding.kind)).toEqual([kind]);
    }
  });

  test("is not suspected if a port of S2 is in use", async () => {
    const files = { ...bindFailure("Address already in use"), ...terminal(...noProcess("zk3")) };
    expect((await diagnoseFiles(files)).findings.map(summarize)).toContain("error not-running [3]");
  });
});
