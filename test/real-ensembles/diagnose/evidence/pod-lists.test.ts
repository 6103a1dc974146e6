/** Tests the output of `kubectl get pods -w`, which has one row per change of a pod. */
import { expect, test } from "vitest";
import { readPodNames } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/container-names.ts";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import { logOf, refusedEntry } from "../support/log-builder.ts";

async function diagnosePodRows(rows: readonly string[], log = "") {
  const text = `$ kubectl get pods -w\nNAME   READY   STATUS   RESTARTS   AGE\n${rows.join("\n")}\n`;
  const files = { "pods.txt": text, ...(log !== "" && { "zk-0.log": log }) };
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: { kind: string; by?: string; explained?: true }[] };
  return { code, found: findings.flatMap(({ kind, by, explained }) => (explained ? [] : [by ?? kind])) };
}

const replacementRows = (name: string, age: string) => [
  `${name}  1/1  Terminating  0  9m`,
  `${name}  0/1  Pending  0  0s`,
  `${name}  0/1  ContainerCreating  0  0s`,
  `${name}  1/1  Running  0  ${age}`,
];

test("only the last row of each pod counts", async () => {
  expect((await diagnosePodRows([...replacementRows("zk-2", "40s"), ...replacementRows("zk-1", "45s")])).found).toEqual(
    [],
  );
  expect((await diagnosePodRows(["zk-1  0/1  ErrImagePull  0  9s", "zk-1  1/1  Running  0  3m"])).found).toEqual([]);
  expect((await diagnosePodRows(["zk-1  0/1  Init:0/1  0  15m", "zk-1  1/1  Running  0  16m"])).found).toEqual([]);
  const waiting = ["zk-0  1/1  Running  0  9m", "zk-1  0/1  Pending  0  0s", "zk-1  0/1  Pending  0  4m"];
  expect((await diagnosePodRows(waiting)).found).toEqual(["pending"]);
});

test("a crash-looping pod is reported even if its last row says Running", async () => {
  const rows = ["zk-1  0/1  CrashLoopBackOff  3  9m", "zk-1  1/1  Running  4  10m"];
  expect((await diagnosePodRows(rows)).found).toContain("itself");
  // The crash-looping pod has been replaced.
  expect((await diagnosePodRows([...rows, ...replacementRows("zk-1", "2m")])).found).toEqual([]);
});

slowTest("a rolling update that does not wait for the previous pod explains the missing leader", async () => {
  const looking = logOf(
    1,
    [0, "LOOKING"],
    refusedEntry(1, 2),
    refusedEntry(2, 3),
    refusedEntry(40, 2),
    refusedEntry(41, 3),
  );
  const hasty = [...replacementRows("zk-2", "3s"), ...replacementRows("zk-1", "3s").slice(0, 3)];
  expect(await diagnosePodRows(hasty, looking)).toEqual({ code: 1, found: ["hasty-update"] });
  // Without the log, nothing shows that the update cost the ensemble its leader.
  expect((await diagnosePodRows(hasty)).found).toEqual([]);
  const patient = [...replacementRows("zk-2", "50s"), ...replacementRows("zk-1", "3s").slice(0, 3)];
  expect((await diagnosePodRows(patient, looking)).found).not.toContain("hasty-update");
});

test.each(["zk-0 1/1 Running 0 5m", "zk-0   1/1     Running   0   5m"])("the pod's name is read from %j", (row) => {
  expect(readPodNames(row)).toEqual(["zk-0"]);
});

const setOf = (name: string, state: string) => [0, 1, 2].map((pod) => `${name}-${pod}  ${state}  0  9m`);

async function describePods(...rows: readonly string[]) {
  const { out } = await run(["diagnose", "-"], { stdin: `$ kubectl get pods\n${rows.join("\n")}\n` });
  return out.replace(/\s+/g, " ");
}

test.each([
  ["0/1  Pending", "1/1  Running", "Servers zk-0, zk-1 and zk-2 were never started"],
  ["0/1  Running", "1/1  Running", "Servers zk-0, zk-1 and zk-2 are running, but are not ready"],
  ["0/1  Pending", "0/1  Evicted", "Servers zk-0, zk-1 and zk-2 were never started"],
])("of two StatefulSets, the one with %s is named beside one with %s", async (state, otherState, heading) => {
  const report = await describePods(...setOf("fastzk", otherState), ...setOf("zk", state));
  expect(report).toContain(heading);
  expect(report).not.toContain("No client is served");
});

test("the pods of another program leave no doubt about the quorum", async () => {
  const report = await describePods(...setOf("kafka", "1/1  Running"), ...setOf("zk", "0/1  Pending"));
  expect(report).toContain("No client is served");
});
