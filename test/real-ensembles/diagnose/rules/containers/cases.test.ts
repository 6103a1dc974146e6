import { configWith, looking, repeatedRefusals, terminal, threeServers } from "../../support/case-inputs.ts";
import {
  addresses,
  bitnamiServices,
  composeFile,
  confluentServices,
  manifestFile,
  officialServices,
  serverLines,
} from "../../support/compose-builder.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { withThird, writers } from "../../support/setups.ts";
import { testRule } from "../../support/test-rule.ts";

const compose = (...lines: readonly string[]) => ({ "docker-compose.yml": `${["services:", ...lines].join("\n")}\n` });
const bitnamiServers = (idVariable: string) =>
  compose(
    ...[1, 2, 3].flatMap((id) => [
      `  zk${id}:`,
      "    image: bitnami/zookeeper:3.8",
      "    environment:",
      `      - ${idVariable}=${id}`,
      "      - ZOO_SERVERS=zk1:2888:3888,zk2:2888:3888,zk3:2888:3888",
    ]),
  );
const kafkaCalls = (port: number) =>
  compose(
    "  zk:",
    "    image: zookeeper:3.8",
    '    ports: ["32181:2181"]',
    "  kafka:",
    "    image: kafka",
    "    environment:",
    `      KAFKA_ZOOKEEPER_CONNECT: zk:${port}`,
  );
const replicas = (count: number) =>
  compose("  coord:", "    image: bitnami/zookeeper:3.9", `    deploy: { replicas: ${count} }`);

/** Returns the commands that start one container on each of three hosts. */
function dockerRun(ports: string) {
  const ids = [1, 2, 3];
  const servers = (own: number) =>
    ids.map((id) => `server.${id}=${id === own ? "0.0.0.0" : `192.168.3.1${id}`}:2888:3888;2181`).join(" ");
  return {
    "paste.txt": ids
      .map(
        (id) =>
          `docker run -d --name zk${id} ${ports} -e ZOO_MY_ID=${id} -e "ZOO_SERVERS=${servers(id)}" zookeeper:3.8\n`,
      )
      .join(""),
  };
}

const statefulSet = (spec: string, annotation = "team: infra") => `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  ${spec}
  template:
    metadata:
      annotations:
        ${annotation}
    spec:
      containers:
        - name: zookeeper
          image: zookeeper:3.9
`;

const withServerList = (service: string) => ({
  "zk.yaml": `${statefulSet(`serviceName: ${service}\n  replicas: 3`)}          command: [start.sh]
          env:
            - name: ZOO_SERVERS
              value: ${[0, 1, 2].map((pod) => `server.${pod + 1}=zk-${pod}.zk-headless:2888:3888;2181`).join(" ")}
`,
});

const readyPods = (ready: string) => ({
  "zoo.cfg": cfg([], ...[0, 1, 2].map((pod) => `server.${pod + 1}=zk-${pod}.zk-hs.infra.svc.cluster.local:2888:3888`)),
  "sets.txt": `$ kubectl get sts -n infra\nNAME  READY  AGE\nzk    ${ready}    40d\n`,
});

/** Pod zk-1 is stopped when zk-2 has the given age, and zk-0 then finds no peer. */
const rollingUpdate = (age: string) => ({
  "pods.txt": [
    "$ kubectl get pods -w",
    "zk-2  1/1  Terminating  0  9m",
    "zk-2  0/1  Pending  0  0s",
    `zk-2  1/1  Running  0  ${age}`,
    "zk-1  1/1  Terminating  0  9m",
    "zk-1  0/1  Pending  0  0s",
  ].join("\n"),
  "zk-0.log": logOf(1, looking, ...repeatedRefusals(2, 3)),
});

const status = (pod: number, response: string) => `$ kubectl exec zk-${pod} -- zkServer.sh status\n${response}\n`;
const notServing = status(0, "Error contacting service. It is probably not running.");
const injected = {
  "zoo.cfg": threeServers,
  "zk.yaml": statefulSet("serviceName: zk-hs", 'sidecar.istio.io/inject: "true"'),
  "status.txt": notServing,
};

testRule("hasty-update", {
  valid: [{ name: "the update waits until the previous pod has joined", files: rollingUpdate("45s") }],
  invalid: [
    {
      name: "the update stops a pod seconds after starting the previous one",
      files: rollingUpdate("3s"),
      finding: { severity: "error", started: "zk-2", ended: "zk-1", age: 3 },
      explains: ["no-quorum"],
    },
  ],
});

const onNetworkZk = officialServices({}, { networks: ["zk"] });

testRule("no-such-host", {
  valid: [
    { name: "all services are on one named network", files: composeFile(onNetworkZk) },
    { name: "only one server line has 0.0.0.0", files: { "zoo.cfg": threeServers.replace("zk1:", "0.0.0.0:") } },
  ],
  invalid: [
    {
      name: "every server line has 0.0.0.0",
      files: { "zoo.cfg": threeServers.replace(/zk\d:/g, "0.0.0.0:") },
      finding: { severity: "error", ids: [1, 2, 3], hosts: ["0.0.0.0"] },
    },
    {
      name: "one service lacks the network of the others",
      files: composeFile({ ...onNetworkZk, zk3: officialServices()["zk3"] }),
      finding: { severity: "error", ids: [3], isolated: ["zk3"], hosts: ["zk1", "zk2"], evidence: ["compose.yaml:4"] },
    },
    {
      name: "a container has another address than its line",
      files: writers.script("official", withThird({ address: "172.28.0.99" }, "address")),
      finding: { severity: "error", ids: [3], hosts: ["172.28.0.13"], missed: ["cedar"] },
    },
  ],
});

testRule("no-server-list", {
  valid: [{ name: "the replicas have a server list", files: bitnamiServers("ZOO_SERVER_ID") }],
  invalid: [
    {
      name: "three replicas have no server list",
      files: replicas(3),
      finding: { severity: "error", hosts: ["coord"], list: "ZOO_SERVERS" },
    },
    ...["StatefulSet", "Deployment"].map((kind) => ({
      name: `the three pods of a ${kind} have a list of one server`,
      files: manifestFile(kind, 3, 1),
      finding: { severity: "error", pods: 3, list: "ZOO_SERVERS" } as const,
    })),
  ],
});

testRule("host-port", {
  valid: [
    {
      name: "a container calls the port of the ZooKeeper container",
      files: { ...kafkaCalls(2181), "zoo.cfg": cfg([]) },
    },
  ],
  invalid: [
    {
      name: "a container connects to the port that is published on the Docker host",
      files: kafkaCalls(32181),
      finding: { severity: "error", addresses: ["zk:32181"], port: 2181 },
    },
  ],
});

testRule("ignored-variable", {
  valid: [{ name: "the id is in the variable that the image reads", files: bitnamiServers("ZOO_SERVER_ID") }],
  invalid: [
    {
      name: "the server id is set in a variable that belongs to a different image",
      files: bitnamiServers("ZOO_MY_ID"),
      finding: { severity: "error", name: "ZOO_MY_ID", wanted: "ZOO_SERVER_ID" },
      explains: ["duplicate-sid"],
    },
  ],
});

testRule("unpublished", {
  valid: [
    {
      name: "containers on different hosts publish all ports",
      files: dockerRun("-p 2181:2181 -p 2888:2888 -p 3888:3888"),
    },
  ],
  invalid: [
    {
      name: "containers on different hosts publish only the client port",
      files: dockerRun("-p 2181:2181"),
      finding: { severity: "error", sids: [1, 2, 3], ports: [2888, 3888] },
    },
  ],
});

testRule("pods-unnamed", {
  valid: [{ name: "the server list uses the service of the StatefulSet", files: withServerList("zk-headless") }],
  invalid: [
    {
      name: "the server list names a different Service than the StatefulSet does",
      files: withServerList("hs"),
      finding: { severity: "error", why: "service", wanted: "zk-headless", has: "hs" },
    },
  ],
});

testRule("scaled-down", {
  valid: [{ name: "the StatefulSet has three replicas and one is ready", files: readyPods("1/3") }],
  invalid: [
    {
      name: "the StatefulSet has one replica for three servers",
      files: readyPods("0/1"),
      finding: { severity: "error", set: "zk", wanted: 3, missing: [2, 3] },
    },
  ],
});

testRule("sidecar", {
  valid: [
    { name: "the servers listen on all addresses", files: { ...injected, ...configWith("quorumListenOnAllIPs=true") } },
    {
      name: "the ports bypass the proxy",
      files: {
        ...injected,
        "zk.yaml": statefulSet("serviceName: zk-hs", 'traffic.sidecar.istio.io/excludeInboundPorts: "2888,3888"'),
      },
    },
    { name: "the server serves", files: { ...injected, "status.txt": status(0, "Mode: leader") } },
    {
      name: "the other servers have a leader",
      files: { ...injected, "status.txt": notServing + status(1, "Mode: leader") + status(2, "Mode: follower") },
    },
  ],
  invalid: [
    {
      name: "the StatefulSet injects the Istio sidecar, and a pod is not serving",
      files: injected,
      finding: { severity: "error", evidence: ["zk.yaml:10"] },
      explains: ["not-serving"],
    },
    {
      name: "a pod has a proxy container and does not serve",
      files: terminal(notServing, "$ kubectl get pod zk-0 -o name", "zookeeper istio-proxy"),
      finding: { severity: "error" },
      explains: ["not-serving"],
    },
    {
      name: "the namespace injects the proxy and a pod does not serve",
      files: terminal(notServing, "$ kubectl get ns --show-labels", "mid Active 9d istio-injection=enabled"),
      finding: { severity: "error" },
      explains: ["not-serving"],
    },
  ],
});

testRule("bad-variable", {
  valid: [
    {
      name: "Confluent's list has spaces after its semicolons, and ends with a line break",
      files: composeFile(confluentServices({ ZOOKEEPER_SERVERS: `${addresses("; ")}\n` })),
    },
    { name: "Bitnami's image has a list of addresses", files: composeFile(bitnamiServices()) },
    {
      name: "Bitnami's list has only a final line break",
      files: composeFile(bitnamiServices({ ZOO_SERVERS: `${addresses(" ")}\n` })),
    },
    {
      name: "the official image reads a list of several lines",
      files: composeFile(officialServices({ ZOO_SERVERS: serverLines().replaceAll(" ", "\n") })),
    },
    { name: "Confluent's image has an id, a port and a list", files: composeFile(confluentServices()) },
    {
      name: "a custom entry point may read the list",
      files: composeFile(officialServices({ ZOO_SERVERS: addresses(",") }, { entrypoint: "/start.sh" })),
    },
  ],
  invalid: [
    {
      name: "Bitnami's image is given a server list in the official image's format",
      files: composeFile(bitnamiServices({ ZOO_SERVERS: serverLines() })),
      finding: { severity: "error", problem: "list-format", addresses: addresses(",").split(",") },
    },
    {
      name: "Bitnami's list has a line for each server",
      files: composeFile(bitnamiServices({ ZOO_SERVERS: addresses("\n") })),
      finding: { severity: "error", problem: "several-lines", addresses: addresses(",").split(",") },
    },
    {
      name: "Confluent's list has an id before each address",
      files: composeFile(confluentServices({ ZOOKEEPER_SERVERS: addresses(";").replace(/zk(\d)/g, "$1|$&") })),
      finding: { severity: "error", problem: "list-format", addresses: addresses(",").split(",") },
      explains: ["bad-server-line"],
    },
    {
      name: "the official image has bare addresses",
      files: composeFile(officialServices({ ZOO_SERVERS: addresses(",") })),
      finding: { severity: "error", problem: "bare-addresses" },
      explains: ["no-client-port"],
    },
    {
      name: "version 3.4 has client ports in its list",
      files: composeFile(officialServices({}, { image: "zookeeper:3.4.14" })),
      finding: { severity: "error", problem: "client-port-suffix" },
    },
    {
      name: "Confluent's list ends with a semicolon",
      files: composeFile(confluentServices({ ZOOKEEPER_SERVERS: `${addresses(";")};` })),
      finding: { severity: "error", problem: "empty-entry" },
    },
    {
      name: "Confluent's list has a line break after a semicolon",
      files: composeFile(confluentServices({ ZOOKEEPER_SERVERS: addresses(";\n") })),
      finding: { severity: "error", problem: "line-break" },
    },
    {
      name: "Confluent's image has no client port",
      files: composeFile(confluentServices({ ZOOKEEPER_CLIENT_PORT: undefined })),
      finding: { severity: "error", problem: "no-client-port", name: "ZOOKEEPER_CLIENT_PORT" },
      explains: ["no-client-port"],
    },
    {
      name: "Confluent's image has a list but no id",
      files: composeFile(confluentServices({ ZOOKEEPER_SERVER_ID: undefined })),
      finding: { severity: "error", problem: "no-id", containers: ["zk1", "zk2", "zk3"] },
    },
  ],
});
