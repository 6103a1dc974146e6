/** Tests hosts whose myid is the id of another host. */

import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";

/** Returns the kind of each finding or, for ids-moved, the actual and expected id of each host. */
async function summariseFindings(files: Record<string, string>) {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const findings = (JSON.parse(out) as Diagnosis).findings.filter((one) => !("explained" in one));
  return findings.map((one) =>
    one.kind === "ids-moved" ? one.hosts.map(({ host, id, wanted }) => `${host}: ${id}, not ${wanted}`) : one.kind,
  );
}
const myidLoopOutput = (...ids: number[]) =>
  `$ for i in 0 1 2; do kubectl exec my-zk-$i -- sh -c 'hostname; cat /data/myid'; done\n${ids.map((id, at) => `my-zk-${at}\n${id}\n`).join("")}`;
const bindFailureLog = logOf(2, [
  0,
  "Exception while listening to address my-zk-1.my-zk-hs.x.svc.cluster.local/10.2.0.9:3888",
  "java.net.BindException: Cannot assign requested address (Bind failed)",
]);

test("swapped ids are detected from the host names in the server lines", async () => {
  const config = cfg([1, 2, 3]);
  const folders = (...ids: number[]) =>
    Object.fromEntries(
      ids.flatMap((id, at) => [
        [`zk${at + 1}/myid`, `${id}\n`],
        [`zk${at + 1}/zoo.cfg`, config],
      ]),
    );
  expect(await summariseFindings(folders(2, 1, 3))).toEqual([["zk1: 2, not 1", "zk2: 1, not 2"]]);
  expect(await summariseFindings(folders(1, 2, 3))).toEqual([]);
  expect(await summariseFindings(folders(1, 1, 3))).toEqual(["duplicate-sid"]);
});

slowTest("swapped ids are detected from pod numbers, if a pod cannot listen", async () => {
  const all = ["my-zk-0: 2, not 1", "my-zk-1: 3, not 2", "my-zk-2: 1, not 3"];
  expect(await summariseFindings({ "my-zk-0.log": bindFailureLog, "ids.txt": myidLoopOutput(2, 3, 1) })).toEqual([all]);
  expect(await summariseFindings({ "my-zk-0.log": bindFailureLog, "ids.txt": myidLoopOutput(1, 2, 3) })).toEqual([
    "id-not-read",
  ]);
  expect(await summariseFindings({ "ids.txt": myidLoopOutput(2, 3, 1) })).toEqual([]);
});

describe("the host name that a server logs at startup", () => {
  const starts = (sid: number, host: string, at: number): LogEntry[] => [
    [at, `Starting quorum peer, myid=${sid}`],
    [at + 0.1, `Server environment:host.name=${host}`],
    [at + 1, "LOOKING"],
  ];
  const config = { "zoo.cfg": cfg([1, 2, 3]) };
  const copied = logOf(2, ...starts(2, "zk3", 20), [40, "Notification time out: 12800 ms"]);

  slowTest("reveals a cloned host, with or without the log of the original", async () => {
    const real = logOf(2, ...starts(2, "zk2", 0), [60, "Notification time out: 25600 ms"]);
    expect(await summariseFindings({ ...config, "a.log": real, "b.log": copied })).toEqual([["zk3: 2, not 3"]]);
    expect(await summariseFindings({ ...config, "b.log": copied })).toEqual([["zk3: 2, not 3"]]);
  });

  test("is ignored if all servers run on one host", async () => {
    const logs = [1, 2, 3].map((sid) => [`zk${sid}.log`, logOf(sid, ...starts(sid, "zk1", 0))]);
    expect(await summariseFindings({ ...config, ...Object.fromEntries(logs) })).toEqual([]);
  });

  test("is not reported once the id is corrected", async () => {
    const mended = logOf(3, ...starts(3, "zk3", 90));
    expect(await summariseFindings({ ...config, "b.log": copied + mended })).toEqual([]);
  });
});
