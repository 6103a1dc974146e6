/** Tests a myid file whose id differs from the id that the server started with. */

import { expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";

async function findRootCauses(files: Record<string, string>) {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  return (JSON.parse(out) as Diagnosis).findings.filter((one) => !("explained" in one) && one.kind !== "no-quorum");
}

const start: LogEntry = [0, "Starting quorum peer, myid=2"];
const bindFailureLine: LogEntry = [
  1,
  "Exception while listening",
  "java.net.BindException: Cannot assign requested address",
];
const lookingLines: LogEntry[] = [
  [2, "LOOKING"],
  [9, "Notification time out: 6400"],
];
const log = logOf(2, start, bindFailureLine, ...lookingLines);
const zoo = cfg([1, 2, 3]);

const shell = (written: string) =>
  `ops@zk3:~$ cat /data/myid\n3\nops@zk3:~$ ls -l /data/myid\n-rw-r--r-- 1 zk zk 2 ${written} /data/myid\n`;

sampleEach([
  ["changed", "2026-11-23 14:29:47.118402917 +0000"],
  ["changed", "Nov 23 14:29"],
  ["elsewhere", "2026-11-20 14:29:47.118402917 +0000"],
  // `ls` omits the year for files younger than six months, so this date is in the previous year.
  ["elsewhere", "Dec 20 14:29", "2026-01-05"],
])("the time of the myid file gives the explanation %s", async (how, written, day = "2026-11-22") => {
  const findings = await findRootCauses({
    "zk3.log": log.replaceAll("2026-11-22", day),
    "zoo.cfg": zoo,
    "shell.txt": shell(written),
  });
  expect(findings).toMatchObject([{ kind: "id-not-read", severity: "error", sids: [2], host: "zk3", file: 3, how }]);
});

test("a single myid file is compared with a single log", async () => {
  const changed = { kind: "id-not-read", severity: "error", file: 3, how: "changed" };
  expect(await findRootCauses({ "zookeeper.log": log, "zoo.cfg": zoo, myid: "3\n" })).toMatchObject([changed]);
  // Without further evidence, the myid file may belong to another server.
  const findings = await findRootCauses({ "zookeeper.log": logOf(2, start, ...lookingLines), myid: "3\n" });
  expect(findings).toContainEqual(expect.objectContaining({ kind: "id-not-read", severity: "note", how: "unknown" }));
});

test("a myid file is not reported if it matches a log, or if there are several logs", async () => {
  const kinds = async (files: Record<string, string>) => (await findRootCauses(files)).map(({ kind }) => kind);
  expect(await kinds({ "a.log": log, myid: "2\n" })).not.toContain("id-not-read");
  expect(await kinds({ "a.log": log, "b.log": logOf(3, ...lookingLines), myid: "3\n" })).not.toContain("id-not-read");
  expect(await kinds({ "a.log": log, "b.log": logOf(1, ...lookingLines), myid: "3\n" })).not.toContain("id-not-read");
});
