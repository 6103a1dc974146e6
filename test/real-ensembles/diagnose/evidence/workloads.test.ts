import { expect, test } from "vitest";
import { readRunCommands } from "../../../../src/core/formats/containers/docker-commands.ts";
import { parseKubernetesObjects } from "../../../../src/core/formats/containers/kubernetes.ts";
import { readManifests } from "../../../../src/core/formats/containers/kubernetes-workloads.ts";
import { containerOf, findCommonSetup } from "../../../../src/real-ensembles/diagnose/evidence/containers.ts";
import { readMyidFile } from "../../../../src/real-ensembles/diagnose/evidence/data-dir.ts";
import { isPlainManifest } from "../../../../src/real-ensembles/diagnose/evidence/manifests.ts";
import { readUnsafeRollingUpdates } from "../../../../src/real-ensembles/diagnose/evidence/pods.ts";
import { readWorkloadStatus } from "../../../../src/real-ensembles/diagnose/evidence/processes/process-lists.ts";
import {
  addManifestCounts,
  readReplicaCounts,
} from "../../../../src/real-ensembles/diagnose/evidence/replica-counts.ts";
import { readSidecars } from "../../../../src/real-ensembles/diagnose/evidence/sidecars.ts";
import { SourceText } from "../../../../src/real-ensembles/diagnose/evidence/zoo-cfg.ts";
import { paste } from "./paste.ts";

const manifest = (kind: string, name: string) => [
  "apiVersion: apps/v1",
  `kind: ${kind}`,
  "metadata:",
  `  name: ${name}`,
  "  labels:",
  "    name: label",
  "spec:",
  "  claims:",
  "  - apiVersion: v1",
  "    kind: Claim",
  "  replicas: 3",
  "status:",
  "  replicas: 1",
];

test.each<[string, string[], string[]]>([
  ["a list", ["$ kubectl get sts -n qa", "zk 1/3 5d", "dev zk 1/5 5d"], ["qa/zk 3", "dev/zk 5"]],
  [
    "later commands",
    ["zk 3/3 5d", "$ kubectl scale sts zk --replicas=1", "$ kubectl scale --replicas=2 sts/zoo"],
    ["/zk 1", "/zoo 2"],
  ],
  ["manifests", [...manifest("Deployment", "web"), ...manifest("StatefulSet", "zk")], ["/zk 3"]],
  ["a List", ["kind: List", ...manifest("StatefulSet", "zk").map((line) => `  ${line}`)], ["/zk 3"]],
  [
    "a namespace that ends with its object",
    [
      "kind: StatefulSet\nmetadata:\n  namespace: qa\n  name: zoo\nspec:\n  replicas: 5",
      ...manifest("StatefulSet", "zk"),
    ],
    ["qa/zoo 5", "/zk 3"],
  ],
  ["an object without a name", ["metadata:\n  name: zk\n--- # next\nkind: StatefulSet\nspec:\n  replicas: 5"], []],
])("each StatefulSet has its last wanted size: %s", (_, lines, expected) => {
  expect(
    readReplicaCounts(paste(...lines)).map(({ namespace = "", set, count }) => `${namespace}/${set} ${count}`),
  ).toEqual(expected);
});

test("a manifest's size counts only if it is set, and no command shows another", async () => {
  const sets = Object.entries({ zk: "replicas: 3", zoo: "replicas: 3", "unset-zk": "" }).map(
    ([name, spec]) => `{kind: StatefulSet, metadata: {name: ${name}, labels: {app: zookeeper}}, spec: {${spec}}}`,
  );
  const { workloads } = readManifests((await parseKubernetesObjects(sets.join("\n---\n"))).objects);
  expect(workloads).toHaveLength(3);
  expect(addManifestCounts(readReplicaCounts(paste("zk 1/1 5d", "db 2/2 5d")), workloads)).toMatchObject([
    { set: "zoo", count: 3, evidence: { text: "replicas: 3" } },
    { set: "zk", count: 1 },
    { set: "db" },
  ]);
});

test("a plain manifest has no status and no other text", () => {
  const plain = "apiVersion: v1\nkind: Pod";
  expect([plain, `${plain}\n  status: {}`, `$ ls\n${plain}`, "kind: Pod"].filter(isPlainManifest)).toEqual([plain]);
});

test("a sidecar is reported unless the servers bypass it", () => {
  expect(readSidecars(paste("containers:", "- name: istio-proxy"))).toMatchObject([{ line: 2 }]);
  for (const bypass of ["quorumListenOnAllIPs=true", "traffic.sidecar.istio.io/excludeInboundPorts: 3888"])
    expect(readSidecars(paste("- name: istio-proxy", bypass))).toEqual([]);
});

test.each([
  ["zk-2 1/1 Running 0 20s", "zk-1", 1],
  ["zk-2 1/1 Running 0 21s", "zk-1", 0],
  ["zk-2 1/1 Running 0 2m", "zk-1", 0],
  ["zk-2 0/1 Running 0 5s", "zk-1", 0],
  ["zk-2 1/1 Terminating 0 5s", "zk-1", 0],
  ["zk-0 1/1 Running 0 5s", "zk-1", 0],
  ["zk-2 1/1 Running 0 5s", "zk-2", 0],
  ["zk-2 1/1 Running 0 5s", "web", 0],
])("an update is unsafe if it stops a server just after another came back: %s, then %s", (row, next, count) => {
  expect(
    readUnsafeRollingUpdates(paste("zk-2 1/1 Terminating 0 1h", row, `${next} 1/1 Terminating 0 1h`)),
  ).toHaveLength(count);
});

test.each([
  ["zk-0 1/1 Running 9 1h\nzk-1 0/1 Running 0 90s\nzk-2 0/1 Running 4 1h", ["1 running", "2 running", "3 unready"]],
  ["zk-0 0/1 Running 5 1h\nweb 1/1 Running 0 1h", []],
  ["zk-0 1/1 Running 0 1h\nzk-0 1/1 Terminating 0 1h", []],
  ["abcd zookeeper Up 2 hours (unhealthy) zoo1\nabcd zookeeper Up 2 hours zoo2", ["1 unready", "2 running"]],
  ["zk.service - Server\nActive: active (running)", ["? running"]],
  ["nginx.service - Web\nActive: active (running)", []],
])("%j shows the servers %j", (text, expected) => {
  expect(readWorkloadStatus(paste(text)).map(({ sid = "?", mode }) => `${sid} ${mode}`)).toEqual(expected);
});

function containersOf(text: string, change = {}) {
  const source = new SourceText({ file: "run.sh", text });
  return readRunCommands({ text, isScript: false }).containers.map((server) =>
    containerOf({ ...server, ...change }, source, "run.sh"),
  );
}

const official = "docker run --name a -e ZOO_MY_ID=1 zookeeper";

test.each([
  [2, ["a:2888:3888", "b:2888:3888"]],
  [3, []],
])("a corrected server list is suggested only for consecutive ids: 1 and %i", (id, addresses) => {
  const command = `docker run -e ZOO_MY_ID=1 -e ZOO_SERVERS="server.1=a:2888:3888;2181 server.${id}=b:2888:3888" zookeeper`;
  expect(containersOf(command, { badVariables: [{ line: 1 }] })).toMatchObject([
    { badVariables: [{ addresses }], missingServerList: undefined },
  ]);
});

test("a fix names an id variable only if the images of its servers agree", () => {
  const containers = containersOf(`${official}\ndocker run --name b -e ZOO_SERVER_ID=2 bitnami/zookeeper`);
  const myids = containers.map(({ setup }, index) => ({ ...readMyidFile("run.sh", `${index + 1}`), setup }));
  const variables = [[1], [2], [1, 2], [3]].map((sids) => findCommonSetup({ myids, containers }, sids)?.id);
  expect(variables).toEqual(["ZOO_MY_ID", "ZOO_SERVER_ID", undefined, undefined]);
  const alike = [official, official].flatMap((text) => containersOf(text));
  expect(findCommonSetup({ myids: [readMyidFile("myid", "1")], containers: alike }, [1])?.id).toBe("ZOO_MY_ID");
});
