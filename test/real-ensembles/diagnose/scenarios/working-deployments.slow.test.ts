/** Deployments that work must give no finding, and the report must name what it could not check. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { looking, repeatedRefusals, threeServers } from "../support/case-inputs.ts";
import {
  bitnamiServices,
  composeFile,
  composeText,
  confluentServices,
  images,
  officialServices,
  serverLines,
  services,
} from "../support/compose-builder.ts";
import { logOf } from "../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

/** Diagnoses the files. Env files are only found through the Compose file. */
async function runDiagnose(files: Files, ...options: readonly string[]) {
  const named = Object.keys(files).filter((file) => !file.endsWith(".env"));
  return run(["diagnose", ...named, ...options], { files });
}

async function summarize(files: Files) {
  const { findings, unchecked = [], looked } = JSON.parse((await runDiagnose(files, "--json")).out);
  return {
    kinds: findings.map(({ kind }: { kind: string }) => kind),
    unchecked: unchecked.map(({ kind, name }: { kind: string; name: string }) => `${kind} ${name}`),
    configs: looked.configs,
  };
}

const withoutList = officialServices({ ZOO_SERVERS: undefined });
const withoutPorts = serverLines("zk", "");
const listOnly = (list: string) => composeText(services(() => ({ environment: { ZOO_SERVERS: list } })));
const withEnvFile = composeFile(officialServices({ ZOO_SERVERS: undefined }, { env_file: "zk.env" }));

test.each<[string, Files]>([
  [
    "the client port is in ZOO_CFG_EXTRA",
    composeFile(officialServices({ ZOO_SERVERS: withoutPorts, ZOO_CFG_EXTRA: "clientPort=2181" })),
  ],
  [
    "the client port is a word of ZOO_SERVERS",
    composeFile(officialServices({ ZOO_SERVERS: `${withoutPorts} clientPort=2181` })),
  ],
  [
    "ZOO_CFG_EXTRA gives a fourth server no weight",
    composeFile(
      officialServices({
        ZOO_SERVERS: `${serverLines()} server.4=zk4:2888:3888;2181`,
        ZOO_CFG_EXTRA: "group.1=1:2:3:4 weight.4=0",
      }),
    ),
  ],
  ["a variable of another image has a bad value", composeFile(officialServices({ ZOOKEEPER_TICK_TIME: 2 }))],
  [
    "Confluent's image has only a TLS port",
    composeFile(confluentServices({ ZOOKEEPER_CLIENT_PORT: undefined, ZOOKEEPER_SECURE_CLIENT_PORT: 2182 })),
  ],
  [
    "an override file has the server list",
    { ...composeFile(withoutList), "compose.override.yaml": listOnly(serverLines()) },
  ],
  [
    "an override file resets a bad variable",
    {
      ...composeFile(officialServices({ ZOO_TICK_TIME: 2 })),
      "compose.override.yml": `services:\n${[1, 2, 3].map((id) => `  zk${id}:\n    environment:\n      ZOO_TICK_TIME: !reset null\n`).join("")}`,
    },
  ],
  [
    "a variable without a value is set in .env",
    { ...composeFile(officialServices({ ZOO_SERVERS: null })), ".env": `ZOO_SERVERS="${serverLines()}"\n` },
  ],
  [
    "an env file has spaces around = and a comment",
    { ...withEnvFile, "zk.env": `ZOO_SERVERS = "${serverLines()}"\nZOO_INIT_LIMIT=10 # ticks\n` },
  ],
  [
    "the merge key has its tag",
    {
      "compose.yaml": `x-zk: &zk\n  image: ${images.official}\nservices:\n${[1, 2, 3].map((id) => `  zk${id}:\n    !!merge <<: *zk\n    environment: ["ZOO_MY_ID=${id}", "ZOO_SERVERS=${serverLines()}"]\n`).join("")}`,
    },
  ],
  [
    "COMPOSE_PROFILES leaves out a faulty service",
    {
      ...composeFile(officialServices(), { old: { image: images.confluent, profiles: ["old"] } }),
      ".env": "COMPOSE_PROFILES=new\n",
    },
  ],
])("everything is checked and nothing is reported if %s", async (_, files) => {
  expect(await summarize(files)).toEqual({ kinds: [], unchecked: [], configs: 3 });
});

test.each<[string, Files, string[]]>([
  [
    "the shell sets the client port",
    composeFile(officialServices({ ZOO_SERVERS: serverLines("zk", ";$PORT") })),
    ["variable PORT"],
  ],
  ["an env file is missing", withEnvFile, ["file zk.env"]],
  [
    "Bitnami's image reads the id from a file",
    composeFile(bitnamiServices({ ZOO_SERVER_ID: undefined, ZOO_SERVER_ID_FILE: "/run/id" })),
    ["file /run/id"],
  ],
  [
    "the image is unknown",
    composeFile(officialServices({ ZOO_SERVERS: withoutPorts, ZOO_TICK_TIME: 2 }, { image: "acme/zookeeper" })),
    ["image acme/zookeeper"],
  ],
  [
    "a mounted zoo.cfg replaces a bad server list",
    composeFile(officialServices({ ZOO_SERVERS: "server.1=old" }, { volumes: ["./zoo.cfg:/conf/zoo.cfg:ro"] })),
    ["config zk1", "config zk2", "config zk3"],
  ],
])("nothing is reported, and the gap is named, if %s", async (_, files, unchecked) => {
  expect(await summarize(files)).toEqual({ kinds: [], unchecked, configs: 3 });
});

test("the text report has one line about what was not checked", async () => {
  expect((await runDiagnose(withEnvFile)).out).toContain("\nNot checked: settings that depend on the file zk.env.\n");
});

test("a mistake in an override file is quoted from that file", async () => {
  const files = {
    ...composeFile(withoutList),
    "compose.override.yaml": listOnly(`${serverLines()} server.x=zk4:2888:3888`),
  };
  const [finding] = (await diagnoseFiles(files)).findings;
  expect(finding?.evidence.map(({ file, line }) => `${file}:${line}`)).toEqual(
    [2, 3, 4].map((line) => `compose.override.yaml:${line}`),
  );
});

test("the pods of a StatefulSet are numbered from ordinals.start", async () => {
  const manifest = (start: number) => ({
    "zk.yaml": `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: zk-hs
  replicas: 3
  ordinals: { start: ${start} }
  template:
    spec:
      containers:
        - image: ${images.official}
          command: [bash, -c, 'echo \${HOSTNAME##*-} > /data/myid && exec zkServer.sh start-foreground']
          env: [{ name: ZOO_SERVERS, value: "${serverLines("zk-").replaceAll(":2888", ".zk-hs:2888")}" }]
`,
  });
  expect((await summarize(manifest(1))).kinds).toEqual([]);
  expect((await summarize(manifest(0))).kinds).toContain("not-in-list");
});

describe("server lists with no host in common", () => {
  const east = officialServices({}, {}, "east");
  const kindsByEnsemble = async (files: Files) =>
    (await diagnoseFiles(files)).ensembles?.map(({ name, findings }) => [name, ...findings.map(({ kind }) => kind)]);

  test("are separate ensembles, each with its own findings", async () => {
    expect(await kindsByEnsemble(composeFile(east, officialServices({ ZOO_MY_ID: 1 }, {}, "west")))).toEqual([
      ["east1 east2 east3"],
      ["west1 west2 west3", "duplicate-sid"],
    ]);
  });

  test("are separate ensembles in zoo.cfg files too, unless one name only qualifies the other", async () => {
    const files = (suffix: string) => ({
      "a/zoo.cfg": threeServers,
      "a/myid": "1\n",
      "b/zoo.cfg": threeServers.replaceAll(":2888", `${suffix}:2888`),
      "b/myid": "1\n",
    });
    expect(await kindsByEnsemble(files("b"))).toEqual([["zk1 zk2 zk3"], ["zk1b zk2b zk3b"]]);
    expect(await kindsByEnsemble(files(".example.com"))).toBeUndefined();
  });

  test("are matched with logs by the hosts that the logs mention", async () => {
    const files = { ...composeFile(east, officialServices()), "one.log": logOf(1, looking, ...repeatedRefusals(2, 3)) };
    const { ensembles } = await diagnoseFiles(files);
    expect(ensembles?.map(({ name, looked }) => [name, looked.logs, looked.configs])).toEqual([
      ["one.log", 1, 3],
      ["east1 east2 east3", 0, 3],
    ]);
  });
});

test.each<[string, Files]>([
  [
    "are in different profiles",
    composeFile(officialServices({}, { profiles: ["cluster"] }), {
      single: {
        image: images.official,
        profiles: ["single"],
        hostname: "zk1",
        environment: { ZOO_MY_ID: 1, ZOO_SERVERS: "server.1=zk1:2888:3888;2181" },
      },
    }),
  ],
  [
    "are alternative files of one folder",
    { "compose.a.yaml": composeText(officialServices()), "compose.b.yaml": composeText(officialServices()) },
  ],
  [
    "run standalone",
    composeFile({
      a: { image: images.official, environment: { ZOO_MY_ID: 1 } },
      b: { image: images.official, environment: { ZOO_MY_ID: 1 } },
    }),
  ],
])("services may have the same id if they %s", async (_, files) => {
  expect((await summarize(files)).kinds).toEqual([]);
});

test("a manifest is not read as a log if its script writes files or quotes a status response", async () => {
  const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  serviceName: zk-hs
  replicas: 3
  template:
    spec:
      containers:
        - image: ${images.official}
          env: [{ name: ZOO_INIT_LIMIT, value: "10" }]
          command:
            - bash
            - -c
            - |
              until [ "$(echo srvr | nc localhost 2181)" != "This ZooKeeper instance is not currently serving requests" ]
              do sleep 1; done
              cat << EOF > /conf/log4j.properties
              zookeeper.console.threshold=INFO
              EOF
              java org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo.cfg
`;
  const { findings, looked } = JSON.parse((await runDiagnose({ "zk.yaml": manifest }, "--json")).out);
  expect({ findings, logs: looked.logs }).toEqual({ findings: [], logs: 0 });
});

test.each([
  ["ZOO_HEAP_SIZE", bitnamiServices()],
  ["KAFKA_HEAP_OPTS", confluentServices()],
  ["SERVER_JVMFLAGS", officialServices()],
])("the fix for a full heap names %s, which the image reads", async (variable, ensemble) => {
  const log = logOf(
    1,
    [0, "Starting quorum peer, myid=1"],
    [20, "Unexpected exception, exiting abnormally", "java.lang.OutOfMemoryError: Java heap space"],
  );
  const { out } = await runDiagnose({ ...composeFile(ensemble), "zk1.log": log });
  expect(out.match(/ZOO_HEAP_SIZE|KAFKA_HEAP_OPTS|SERVER_JVMFLAGS/g)).toEqual([variable]);
});
