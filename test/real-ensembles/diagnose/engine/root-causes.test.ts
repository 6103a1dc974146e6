import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findRootCauses } from "../../../../src/real-ensembles/diagnose/engine/causes.ts";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import "../../../support/seed.ts";
import { checkProblemIsReported } from "../support/check-finding.ts";
import { samples } from "../support/samples.ts";

const pods = (row: string) => `$ kubectl get pods\nNAME   READY   STATUS    RESTARTS   AGE\n${row}\n`;

test.each([
  {
    "pods.txt": pods("zk-0   0/1     Running   0          12m"),
    "other.txt": "$ echo srvr | nc zk-0 2181\nThis ZooKeeper instance is not currently serving requests\n",
  },
  { "pods.txt": pods("zk-0   0/1     CrashLoopBackOff   7   12m"), "other.txt": "[root@zk1 ~]# jps\n2481 Jps\n" },
])("if two errors explain each other, only one is reported (%#)", async (files) => {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  expect(code).toBe(1);
  expect(JSON.parse(out).findings.map(({ explained }: { explained?: true }) => explained)).toEqual([undefined, true]);
});

slowTest("the root causes of a graph are the first node of each component that nothing else leads to", async () => {
  const nodes = [4, 2, 6, 0, 5, 1, 3];
  const node = fc.constantFrom(...nodes);
  const property = fc.property(fc.array(fc.tuple(node, node), { maxLength: 14, size: "max" }), (edges) => {
    const reaches = (from: number, to: number, seen = new Set<number>()): boolean =>
      from === to || (!seen.has(from) && edges.some(([a, b]) => a === from && reaches(b, to, seen.add(from))));
    const expected = nodes.filter((one) =>
      nodes.every((other) => !reaches(other, one) || (reaches(one, other) && one <= other)),
    );
    const followsFrom = (one: number, candidates: readonly number[]) =>
      edges.some(([from, to]) => to === one && from !== one && candidates.includes(from));
    expect(findRootCauses(nodes, followsFrom, (a, b) => a - b)).toEqual(new Set(expected));
  });
  await fc.assert(property, { numRuns: 1000 });
});

slowTest("every mixture of findings that contains an error reports a problem", async () => {
  const errors = samples.filter(({ severity }) => severity === "error");
  await expect(checkProblemIsReported(errors, samples, 10_000)).resolves.toBeUndefined();
});
