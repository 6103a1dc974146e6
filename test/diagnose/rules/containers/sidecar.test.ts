/** Proxies that Istio puts beside servers in Kubernetes. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { cfg } from "../../support/log-builder.ts";

const set = (annotation: string) =>
  `apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: zk\nspec:\n  serviceName: zk-hs\n  template:\n    metadata:\n      annotations:\n        ${annotation}\n    spec:\n      containers:\n      - name: zookeeper\n        image: zookeeper:3.8\n`;
const silent = "$ kubectl exec zk-0 -- zkServer.sh status\nError contacting service. It is probably not running.\n";
const injected = 'sidecar.istio.io/inject: "true"';

async function kinds(files: Readonly<Record<string, string>>) {
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: { kind: string; explained?: true }[] };
  return findings.flatMap(({ kind, explained }) => (explained ? [] : [kind]));
}

test.each([
  ["a set says", { "zk.yaml": set(injected), "status.txt": silent }],
  ["a terminal shows", { "status.txt": `${silent}$ kubectl get pod zk-0 -o name\nzookeeper istio-proxy\n` }],
  [
    "a namespace says",
    { "status.txt": `${silent}$ kubectl get ns --show-labels\nmid Active 9d istio-injection=enabled\n` },
  ],
])("who does not serve behind one listens at its own address alone: %s", async (_, files) => {
  expect(await kinds({ "zoo.cfg": cfg([1, 2, 3]), ...files })).toEqual(["sidecar"]);
});

test("one that is kept away, or finds the server, or does no harm is not told", async () => {
  const files = { "zoo.cfg": cfg([1, 2, 3]), "zk.yaml": set(injected), "status.txt": silent };
  expect(await kinds({ ...files, "zoo.cfg": cfg([1, 2, 3], "quorumListenOnAllIPs=true") })).toEqual(["not-serving"]);
  const away = set('traffic.sidecar.istio.io/excludeInboundPorts: "2888,3888"');
  expect(await kinds({ ...files, "zk.yaml": away })).toEqual(["not-serving"]);
  const serving = silent.replace(/Error.*/, "Mode: leader");
  expect(await kinds({ ...files, "status.txt": serving })).not.toContain("sidecar");
  const others = ["leader", "follower"].map(
    (mode, at) => `$ kubectl exec zk-${at + 1} -- zkServer.sh status\nMode: ${mode}\n`,
  );
  expect(await kinds({ ...files, "status.txt": silent + others.join("") })).not.toContain("sidecar");
});
