/** Tests typical deployments, each in a correct form and with common mistakes. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { cfg } from "../support/log-builder.ts";

/** Returns the exit code, followed by the kinds of the reported errors and warnings, or by the error output. */
async function summarizeDiagnosis(
  files: Readonly<Record<string, string>>,
  paths = Object.keys(files),
): Promise<string> {
  const { out, code, err } = await run(["diagnose", ...paths, "--json"], { files });
  if (out === "") return `${code} ${err}`;
  const { findings } = JSON.parse(out) as { findings: { kind: string; severity: string; explained?: true }[] };
  const kinds = findings.filter(({ severity, explained }) => severity !== "note" && !explained).map(({ kind }) => kind);
  return [code, ...kinds].join(" ");
}

const serverList = ["a", "b", "c"].map((host, at) => `server.${at + 1}=coord-${host}:2888:3888;2181`).join(" ");

describe("a script with docker run", () => {
  const script = (items: string, id: string, more = "--network coord") => `#!/bin/sh
ALL="${items
    .split(" ")
    .map((item, at) => `server.${at + 1}=coord-${item}:2888:3888;2181`)
    .join(" ")}"
for n in ${items}; do
  docker run -d --name coord-$n ${more} \\
    -e ZOO_MY_ID=${id} -e ZOO_SERVERS="$ALL" zookeeper:3.9
done
`;

  test.each([
    ["the ids count from 1", script("1 2 3", "$n"), "0"],
    ["the names count from 0 and the ids from 1", script("0 1 2", "$((n + 1))"), "0"],
    ["all containers have the same id", script("1 2 3", "1"), "1 duplicate-sid"],
    ["there is no network, so container names do not resolve", script("1 2 3", "$n", ""), "1 no-such-host"],
    ["the network is connected later", `${script("1 2 3", "$n", "")}docker network connect coord coord-1\n`, "4"],
    ["the containers use --link", script("1 2 3", "$n", "--link coord-1 --link coord-2 --link coord-3"), "0"],
    ["only one of them is linked", script("1 2 3", "$n", "--link coord-1"), "1 no-such-host"],
  ])("is checked if %s", async (_, text, expected) => {
    expect(await summarizeDiagnosis({ "start.sh": text })).toBe(expected);
  });
});

describe("a compose file with variables in other files", () => {
  const service = (host: string, id: number, more: string) =>
    `  coord-${host}:\n    image: zookeeper:3.9\n${more.replaceAll("NUMBER", String(id))}`;
  const compose = (more: string) =>
    `services:\n${["a", "b", "c"].map((host, at) => service(host, at + 1, more)).join("")}`;

  test("takes variables from .env", async () => {
    const text = compose(`    environment:\n      - ZOO_MY_ID=NUMBER\n      - ZOO_SERVERS=\${MEMBERS}\n`);
    const with_ = (env: string) => summarizeDiagnosis({ "x/compose.yml": text, "x/.env": env }, ["x/compose.yml"]);
    expect(await with_(`MEMBERS="${serverList}"\n`)).toBe("0");
    expect(await with_(`MEMBERS=${serverList.replace("server.3", "server.2")}\n`)).toBe("1 id-twice");
    expect(await summarizeDiagnosis({ "compose.yml": text })).toMatch(/^4\b/);
  });

  test("takes variables from env_file, also for services in a profile", async () => {
    const own = "    env_file: [./common.env]\n    environment: { ZOO_MY_ID: NUMBER }\n    profiles: [all]\n";
    const with_ = (env: string, text = compose(own)) =>
      summarizeDiagnosis({ "compose.yml": text, "common.env": env }, ["compose.yml"]);
    expect(await with_(`ZOO_SERVERS=${serverList}\n`)).toBe("0");
    expect(await with_(`ZOO_SERVERS=${serverList.replace("coord-c", "coord-d")}\n`)).toBe("1 no-such-host");
    // A service's own `environment` overrides its `env_file`.
    expect(await with_(`ZOO_SERVERS=${serverList}\nZOO_MY_ID=1\n`)).toBe("0");
    const listed = compose("    env_file: common.env\n    environment:\n      - ZOO_MY_ID=NUMBER\n");
    expect(await with_(`ZOO_SERVERS=${serverList}\nZOO_MY_ID=1\n`, listed)).toBe("0");
  });
});

test("swarm tasks can be addressed by slot number, as in Docker 20.10 and later", async () => {
  const stack = `services:
  coord:
    image: zookeeper:3.9
    hostname: "coord-{{.Task.Slot}}"
    environment:
      ZOO_MY_ID: "{{.Task.Slot}}"
      ZOO_SERVERS: ${[1, 2, 3].map((id) => `server.${id}=coord-${id}:2888:3888;2181`).join(" ")}
    deploy: { replicas: 3 }
`;
  expect(await summarizeDiagnosis({ "stack.yml": stack })).toBe("0");
  expect(await summarizeDiagnosis({ "stack.yml": stack.replace("coord-{{", "zk-{{") })).toBe("1 no-such-host");
});

test("the ensemble size is checked in Helm values", async () => {
  const bitnami = "replicaCount: 3\ntickTime: 2000\ninitLimit: 10\nsyncLimit: 5\nheapSize: 2048\n";
  const confluent = "cp-zookeeper:\n  enabled: true\n  servers: 3\n  heapOptions: -Xmx1G\ncp-kafka:\n  brokers: 3\n";
  expect(await summarizeDiagnosis({ "values.yaml": bitnami })).toBe("0");
  expect(await summarizeDiagnosis({ "values.yaml": confluent })).toBe("0");
  expect(await summarizeDiagnosis({ "values.yaml": bitnami.replace("3", "2") })).toBe("1 tiny-ensemble");
  expect(await summarizeDiagnosis({ "values.yaml": confluent.replace("3", "4") })).toBe("1 even-ensemble");
});

describe("a StatefulSet whose pods write their own ids", () => {
  const manifest = (first: number, id: string, replicas = 3) => `apiVersion: v1
kind: ConfigMap
metadata: { name: coord }
data:
  zoo.cfg: |
    tickTime=2000
    initLimit=10
    syncLimit=5
    dataDir=/data
    clientPort=2181
${[0, 1, 2].map((pod) => `    server.${pod + first}=coord-${pod}.coord-hs:2888:3888`).join("\n")}
  run.sh: |
    echo ${id} > /data/myid
    exec zkServer.sh start-foreground
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: coord }
spec:
  serviceName: coord-hs
  replicas: ${replicas}
  template:
    spec:
      containers:
        - { name: main, image: "zookeeper:3.9", command: [sh, /conf/run.sh], volumeMounts: [{ name: conf, mountPath: /conf }] }
      volumes: [{ name: conf, configMap: { name: coord } }]
`;
  const own = `\${HOSTNAME##*-}`;

  test.each([
    ["both count from 1", manifest(1, `$((${own} + 1))`), "0"],
    ["both count from 0", manifest(0, own), "0"],
    ["the ids count from 0 and the lines from 1", manifest(1, own), "1 not-in-list"],
    ["there are more pods than lines", manifest(1, `$((${own} + 1))`, 5), "1 not-in-list"],
    ["the ids cannot be determined", manifest(1, "$(cat /etc/coord-id)"), "4"],
  ])("has its ids checked against the server lines if %s", async (_, text, expected) => {
    expect(await summarizeDiagnosis({ "coord.yaml": text })).toBe(expected);
  });

  test("is checked if it uses the script from the Kubernetes tutorial", async () => {
    const tutorial = (replicas: number) => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: zk-hs
  replicas: ${replicas}
  template:
    spec:
      containers:
        - name: kubernetes-zookeeper
          command: [sh, -c, "start-zookeeper --servers=3 --data_dir=/var/lib/zookeeper/data"]
`;
    expect(await summarizeDiagnosis({ "zk.yaml": tutorial(3) })).toBe("0");
    expect(await summarizeDiagnosis({ "zk.yaml": tutorial(5) })).toBe("1 not-in-list");
  });
});

test("the zoo.cfg files of five hosts are compared", async () => {
  const files = Object.fromEntries(
    [1, 2, 3, 4, 5].flatMap((id) => [
      [`node${id}/zoo.cfg`, `# Ansible managed\n${cfg([1, 2, 3, 4, 5])}`],
      [`node${id}/myid`, `${id}\n`],
    ]),
  );
  expect(await summarizeDiagnosis(files)).toBe("0");
  expect(await summarizeDiagnosis({ ...files, "node4/zoo.cfg": cfg([1, 2, 3, 4]) })).toBe("1 members-differ");
});

test("a Windows zoo.cfg is valid unless a path has single backslashes", async () => {
  const text = cfg([1, 2, 3]).replaceAll("\n", "\r\n");
  expect(await summarizeDiagnosis({ "zoo.cfg": text.replace("/data", "D:/zookeeper/data") })).toBe("0");
  expect(await summarizeDiagnosis({ "zoo.cfg": text.replace("/data", "D:\\zookeeper\\data") })).toBe("1 misread-value");
});

test("a dynamic configuration with observers and groups is checked", async () => {
  const ids = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  const members = ids.map((id) => `server.${id}=h${id}:2888:3888:participant;2181`);
  const dynamic = [
    ...members,
    "server.10=h10:2888:3888:observer;2181",
    "group.1=1:2:3",
    "group.2=4:5:6",
    "group.3=7:8:9",
  ];
  const main = cfg([], "dynamicConfigFile=/conf/zoo.cfg.dynamic").replace("clientPort=2181\n", "");
  const files = (text: string) => ({ "zoo.cfg": main, "zoo.cfg.dynamic": text });
  expect(await summarizeDiagnosis(files(dynamic.join("\n")))).toBe("0");
  expect(await summarizeDiagnosis(files(dynamic.join("\n").replace("7:8:9", "7:8")))).toBe("1 groupless");
});

test("a ClickHouse Keeper configuration is rejected with a hint", async () => {
  const server = (id: number) => `<server><id>${id}</id><hostname>ch${id}</hostname><port>9234</port></server>`;
  const text = `<clickhouse><keeper_server><tcp_port>9181</tcp_port><raft_configuration>${[1, 2, 3].map(server).join("\n")}</raft_configuration></keeper_server></clickhouse>`;
  expect(await summarizeDiagnosis({ "keeper.xml": text })).toMatch(
    /^2 .*ClickHouse Keeper.*--servers 3 --protocol raft/,
  );
});
