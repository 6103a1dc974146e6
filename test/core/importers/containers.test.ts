import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

const lines = "server.1=a:2888:3888;2181 server.2=b:2888:3888;2181 server.3=c:2888:3888:observer;2181";
const roles = async (text: string, file = "-") =>
  (await read(text, file)).servers.map(({ sid, role }) => `${sid} ${role}`);
const rolesWithObserver = ["1 participant", "2 participant", "3 observer"];
const threeParticipants = ["1 participant", "2 participant", "3 participant"];

const statefulSet = (container: object, replicas = 3) => ({
  apiVersion: "apps/v1",
  kind: "StatefulSet",
  metadata: { name: "zk" },
  spec: { replicas, template: { spec: { containers: [container] } } },
});
/** The command with which most manifests derive a pod's id. */
const command = ["sh", "-c", "ZOO_MY_ID=$(expr $(hostname -s | cut -d- -f2) + 1) /docker-entrypoint.sh zkServer.sh"];
/** Formats objects as `kubectl get -o json` does. */
const json = (...objects: object[]) => JSON.stringify({ apiVersion: "v1", kind: "List", items: objects }, null, 2);

describe("reading an ensemble from a deployment file", () => {
  test("reads a Compose file", async () => {
    const service = (id: number) =>
      `  zoo${id}:\n    image: zookeeper:3.8\n    environment:\n      ZOO_MY_ID: ${id}\n      ZOO_SERVERS: ${lines}\n`;
    expect(await roles(`version: "3"\nservices:\n${service(1)}${service(2)}`)).toEqual(rolesWithObserver);
  });

  test("reads a StatefulSet that lists its servers", async () => {
    const env = [{ name: "ZOO_SERVERS", value: "a:2888:3888::1 b:2888:3888::2 c:2888:3888::3" }];
    expect(await roles(json({ kind: "Service" }, statefulSet({ image: "bitnami/zookeeper", command, env })))).toEqual(
      threeParticipants,
    );
  });

  test("reads a StatefulSet without a server list from a multi-document file", async () => {
    const text = `apiVersion: v1\nkind: Service\n---\n${JSON.stringify(statefulSet({ image: "zookeeper:3.9" }))}\n`;
    expect(await roles(text)).toEqual(threeParticipants);
  });

  test("reads a ConfigMap with variables or with a zoo.cfg", async () => {
    expect(await roles(json({ kind: "ConfigMap", data: { ZOO_SERVERS: lines } }))).toEqual(rolesWithObserver);
    const config = lines
      .split(" ")
      .map((line) => `    ${line}\n`)
      .join("");
    expect(await roles(`apiVersion: v1\nkind: ConfigMap\ndata:\n  zoo.cfg: |\n    tickTime=2000\n${config}`)).toEqual(
      rolesWithObserver,
    );
  });
});

const hosts = "server.1=zk-0.zk:2888:3888;2181 server.2=zk-1.zk:2888:3888;2181 server.3=zk-2.zk:2888:3888;2181";
/** Builds a Compose file with one container for each set of variables. */
const compose = (...containers: Readonly<Record<string, string | number>>[]) =>
  `services:\n${containers
    .map(({ image = "zookeeper", ...environment }, at) => {
      const service = { image, environment: { ZOO_SERVERS: hosts, ...environment } };
      return `  zoo${at + 1}: ${JSON.stringify(service)}\n`;
    })
    .join("")}`;
const deployment = (name: string, id: string, replicas = 1) => {
  const env = [
    { name: "ZOO_MY_ID", value: id },
    { name: "ZOO_SERVERS", value: hosts },
  ];
  return { ...statefulSet({ image: "zookeeper:3.8", env }, replicas), kind: "Deployment", metadata: { name } };
};
const env = [{ name: "ZOO_SERVERS", value: hosts }];

sampleEach([
  [
    "a duplicate id",
    compose({ ZOO_MY_ID: 1 }, { ZOO_MY_ID: 2 }, { ZOO_MY_ID: 2 }),
    "f:4: zoo2 and zoo3 have the same id, 2; give each its own ZOO_MY_ID",
  ],
  [
    "an id variable of another image, so all ids default to 1",
    compose({ image: "bitnami/zookeeper", ZOO_MY_ID: 1 }, { image: "bitnami/zookeeper", ZOO_MY_ID: 2 }),
    "f:3: zoo1 and zoo2 have the same id, 1 (the default if ZOO_SERVER_ID is not set); give each its own ZOO_SERVER_ID",
  ],
  [
    "an id that is not in the list",
    compose({ ZOO_MY_ID: 1 }, { ZOO_MY_ID: 4 }),
    "f:3: zoo2 has the id 4, but its server list has only 1, 2 and 3; correct the id or the list",
  ],
  [
    "server lists that differ",
    compose({ ZOO_MY_ID: 1 }, { ZOO_MY_ID: 2, ZOO_SERVERS: hosts.replace(/ server.3.*/, "") }),
    "f:3: zoo1 and zoo2 have server lists that differ for S3; use the same list everywhere",
  ],
  [
    "a StatefulSet whose pods all have the same id",
    json(statefulSet({ image: "zookeeper", env })),
    "f:16: zk (×3) have the same id, 1 (the default if ZOO_MY_ID is not set); give each its own ZOO_MY_ID",
  ],
  [
    "Deployments that have the same id",
    json(deployment("a", "1"), deployment("b", "1")),
    "f:49: a and b have the same id, 1; give each its own ZOO_MY_ID",
  ],
  [
    "more pods than are listed",
    json(statefulSet({ image: "zookeeper", command, env }, 5)),
    "f:12: the replicas field asks for 5 pods, but the server list names only 3 of them; make the two numbers match",
  ],
])("containers are rejected with %s", async (_, text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([problem]);
});

sampleEach([
  [
    "may run elsewhere",
    compose({ ZOO_MY_ID: 1 }, { ZOO_MY_ID: 2 }),
    "S1, S2 and S3 start together: S3 becomes the leader.",
    "note: the file has no container for S3, so zk-elect assumes that S3 runs elsewhere. To start only the other servers, use --start 1+2",
  ],
  [
    "is beyond the StatefulSet's replica count",
    json(statefulSet({ image: "zookeeper", command, env }, 2)),
    "S2 becomes the leader.",
    "note: S3 is in the list of servers, but the file starts no container for it",
  ],
  [
    "has a Deployment with 0 replicas",
    json(deployment("a", "1"), deployment("b", "2"), deployment("c", "3", 0)),
    "S1 and S2 start together: S2 becomes the leader.",
    "note: S3 is in the list",
  ],
])("a note is printed if a server without a container %s", async (_, text, first, note) => {
  const { out, err } = await run(["simulate", "z.yml"], { files: { "z.yml": text } });
  expect(out.split("\n")[0]).toBe(first);
  expect(err).toContain(note);
});

test("ids from an env_file, and a second ensemble, are accepted", async () => {
  const one = compose({}, {}, {}).replaceAll('"image"', '"env_file":"zoo.env","image"');
  expect(await read(one)).toEqual(await read("servers: 3\ntiming: { tickTime: 2000, initLimit: 5, syncLimit: 2 }"));
  const ids = [{ ZOO_MY_ID: 1 }, { ZOO_MY_ID: 2 }, { ZOO_MY_ID: 3 }];
  const others = ids.map((id) => ({ ...id, ZOO_SERVERS: hosts.replaceAll("zk", "other") }));
  expect(await problemsOf(compose(...ids, ...others), "f")).toEqual([]);
});

/** Builds a StatefulSet with the given pod management policy and readiness probe command. */
const statefulSetWithProbe = (podManagementPolicy: string | undefined, ...command: string[]) => {
  const { spec, ...others } = statefulSet({ image: "zookeeper", readinessProbe: { exec: { command } } });
  return json({ ...others, spec: { ...spec, podManagementPolicy } });
};

sampleEach([
  [
    "in order if the probe checks a port or ruok",
    statefulSetWithProbe("OrderedReady", "sh", "-c", "zookeeper-ready 2181"),
    "2",
    "one after",
  ],
  [
    "in order by default",
    statefulSetWithProbe(undefined, "sh", "-c", "echo ruok | nc localhost 2181"),
    "2",
    "one after",
  ],
  ["together if the policy is Parallel", statefulSetWithProbe("Parallel", "zkServer.sh", "status"), "3", ""],
  [
    "only the first server if the probe needs a leader",
    statefulSetWithProbe("OrderedReady", "zkServer.sh", "status"),
    "null",
    "only S1 starts",
  ],
  [
    "only the first server if the probe checks the mode in srvr",
    statefulSetWithProbe(undefined, "sh", "-c", "echo srvr | nc localhost 2181 | grep Mode"),
    "null",
    "only S1",
  ],
])("pods start %s", async (_, text, leader, note) => {
  const { out, err } = await run(["simulate", "z.json", "--json"], { files: { "z.json": text } });
  expect(/"type":"result","leader":(\w+)/.exec(out)?.[1]).toBe(leader);
  expect(note === "" ? !err.includes("podManagementPolicy") : err.includes(note)).toBe(true);
});

test("a single pod gets no note on the order of the pods", async () => {
  const env = [{ name: "ZOO_SERVERS", value: [1, 2, 3].map((id) => `server.${id}=zk-${id - 1}:2888:3888`).join(" ") }];
  const files = { "z.json": json(statefulSet({ image: "zookeeper", command, env }, 1)) };
  const { err } = await run(["simulate", "z.json"], { files });
  expect(err).toContain("starts no container");
  expect(err).not.toContain("podManagementPolicy");
});

slowTest("flags override the pod start order and the number of pods", async () => {
  const files = { "z.json": statefulSetWithProbe("OrderedReady", "true") };
  const first = async (...flags: string[]) =>
    (await run(["simulate", "z.json", ...flags], { files })).out.split("\n")[0];
  expect(await first("--servers", "5")).toContain("S3 becomes and stays the leader");
  expect(await first("--start", "1+2+3")).toContain("S3 becomes the leader");
  expect(await first("--leader", "3", "--fail", "3")).toBe("Leader S3 fails: S2 becomes the leader.");
});

test("the custom resources of the Strimzi and Pravega operators are read", async () => {
  const kafka = {
    apiVersion: "kafka.strimzi.io/v1beta2",
    kind: "Kafka",
    spec: { kafka: {}, zookeeper: { replicas: 3 } },
  };
  expect(await read(json(kafka))).toEqual(await read("servers: 3"));
  const cluster = { apiVersion: "zookeeper.pravega.io/v1beta1", kind: "ZookeeperCluster", spec: { replicas: 5 } };
  expect(await read(json(cluster))).toEqual(await read("servers: 5\nleader: 1"));
});

test.each([
  ["zookeeper.stackable.tech/v1alpha1", "ZookeeperCluster", "servers: { roleGroups: { default: { replicas: 5 } } }"],
  ["platform.confluent.io/v1beta1", "Zookeeper", "replicas: 5"],
  ["kafka.example.com/v1", "Kafka", "zookeeper: { replicas: 5 }"],
])("a resource of %s is refused, although a known operator has a similar kind", async (apiVersion, kind, spec) => {
  expect(await problemsOf(`apiVersion: ${apiVersion}\nkind: ${kind}\nspec:\n  ${spec}\n`, "f")).toEqual([
    expect.stringContaining(
      `f:1: expected a resource of the Strimzi or Pravega operator, found one of "${apiVersion}"`,
    ),
  ]);
});

test("a deployment file without an ensemble gets a one-line error", async () => {
  expect(await problemsOf("services:\n  a:\n    image: zookeeper\n", "f")).toEqual([
    "f: no server.N line was found, so this is a standalone server, which has no election",
  ]);
  expect(await problemsOf("apiVersion: v1\nkind: Service\nmetadata: { name: zookeeper }\n", "f")).toEqual([
    'f:1:1: expected a scenario such as {"zxids": [8, 8, 7], "fail": [2]}, found an object with the fields "apiVersion", "kind", "metadata"',
  ]);
  expect(await problemsOf(json(statefulSet({ image: "zookeeper" }, 0)), "f")).toEqual([
    "f:12:1: servers: expected a number of servers from 1 to 2000, found 0",
  ]);
});

slowTest("any server list in containers gives the same servers as in a zoo.cfg", async () => {
  const server = fc.record({ sid: fc.integer({ min: 1, max: 255 }), role: fc.constantFrom("", ":observer") });
  const servers = fc.uniqueArray(server, { minLength: 2, maxLength: 6, selector: ({ sid }) => sid });
  const layouts = fc.constantFrom(
    (value: string) => `services:\n  zk:\n    image: zookeeper\n    environment:\n      ZOO_SERVERS: ${value}\n`,
    (value: string) => `services:\n  zk:\n    image: zookeeper\n    environment:\n      - ZOO_SERVERS=${value}\n`,
    (value: string) => json(statefulSet({ image: "zookeeper", command, env: [{ name: "ZOO_SERVERS", value }] }, 1)),
    (value: string) => json({ kind: "ConfigMap", data: { ZOO_SERVERS: value } }),
  );
  await fc.assert(
    fc.property(servers, layouts, async (list, layout) => {
      const written = list.map(({ sid, role }, at) => `server.${sid}=zk${sid}:2888:3888${at === 0 ? "" : role};2181`);
      expect(await roles(layout(written.join(" ")))).toEqual(await roles(written.join("\n")));
    }),
    { numRuns: 60 },
  );
});

test("a Kafka StatefulSet that mentions ZooKeeper is not read as the ensemble", async () => {
  const set = (name: string, replicas: number) =>
    `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: ${name} }\nspec:\n  replicas: ${replicas}\n  podManagementPolicy: Parallel\n  template: { spec: { containers: [{ image: my/${name}, env: [{ name: CONNECT, value: "zookeeper:2181" }] }] } }\n`;
  const { servers } = await read(`${set("kafka", 2)}---\n${set("zookeeper", 5)}`, "k.yaml");
  expect(servers).toHaveLength(5);
});

test("a scenario that mentions KRaft is still read as a scenario", async () => {
  const { servers } = await read(
    "# no controller.quorum.voters: here\ntitle: KAFKA_PROCESS_ROLES\nservers: 3\n",
    "k.yaml",
  );
  expect(servers).toHaveLength(3);
});

test("a list of several lines is refused for Bitnami's image, which reads only the first", async () => {
  const service = (sid: number) =>
    `  zk${sid}: { image: bitnami/zookeeper, environment: { ZOO_SERVER_ID: ${sid}, ZOO_SERVERS: "zk1:2888:3888\\nzk2:2888:3888" } }\n`;
  const compose = `services:\n${service(1)}${service(2)}`;
  expect(await problemsOf(compose, "f")).toEqual([expect.stringMatching(/^f:2: ZOO_SERVERS has several lines/)]);
  expect(await problemsOf(compose.replaceAll("\\n", ","), "f")).toEqual([]);
});

test("a StatefulSet whose script sets weights is refused without a server list", async () => {
  const withWeight = (weight: number) =>
    json(statefulSet({ image: "zookeeper", command: ["sh", "-c", `echo weight.$ID=${weight} >> zoo.cfg`] }));
  expect(await problemsOf(withWeight(0), "f")).toEqual([expect.stringContaining("zoo.cfg")]);
  expect(await problemsOf(withWeight(1), "f")).toEqual([]);
});
