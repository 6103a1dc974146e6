/** Tests a missing main class. The cause is the wrong archive or, in a container, possibly the wrong image. */

import { expect } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";

const missingMainClass = "Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain\n";
const chart = "$ kubectl logs zk-0\n+ exec java -cp '/apache-zookeeper-*/lib/*:/conf:' Main\n";
const image = "$ kubectl get pod zk-0 -o yaml | grep image:\n  image: hub.example:5000/zookeeper:3.4.13\n";

sampleEach([
  ["outside a container", `[root@zk1 ~]# zkServer.sh start-foreground\n${missingMainClass}`, undefined],
  [
    "the source archive in a container",
    `$ docker run my\n/opt/apache-zookeeper-3.6.1/bin/../conf\n${missingMainClass}`,
    undefined,
  ],
  ["in a container", `zk1    | ${missingMainClass}zk1 exited with code 1\n`, { image: "", path: "" }],
  [
    "in a pod",
    chart + missingMainClass + image,
    { image: "hub.example:5000/zookeeper:3.4.13", path: "/apache-zookeeper-*" },
  ],
])("a missing main class is blamed on the image only if the image lacks ZooKeeper: %s", async (_, text, unfit) => {
  const { out } = await run(["diagnose", "a.txt", "--json"], { files: { "a.txt": text } });
  const [finding] = (JSON.parse(out) as Diagnosis).findings;
  expect(finding).toMatchObject({ kind: "aborted", problem: "sources" });
  expect(finding && "unfit" in finding ? finding.unfit : undefined).toEqual(unfit);
});
