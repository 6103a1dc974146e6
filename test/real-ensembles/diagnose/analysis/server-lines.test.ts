import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, sampleRuns, slowTest } from "../../../support/tiers.ts";
import {
  composeFile,
  composeText,
  images,
  officialServices,
  serverLines,
  services,
} from "../support/compose-builder.ts";
import { cfg } from "../support/log-builder.ts";
import { headlessService, joinDocuments, listVariable, startScript, statefulSet } from "../support/manifest-texts.ts";
import {
  healthyMembers,
  type Image,
  type Member,
  restyle,
  withThird,
  writers,
  type YamlStyle,
  yamlStyles,
} from "../support/setups.ts";

type Files = Record<string, string>;

const diagnose = (files: Files, ...flags: string[]) =>
  run(["diagnose", ...Object.keys(files).filter((file) => file !== ".env"), ...flags], { files });

/** The exit code, and then the kinds of the findings, what is unknown, and why lines are outside. */
async function summarize(files: Files): Promise<string> {
  const { code, out } = await diagnose(files, "--json");
  const { findings, verdict, outside = [] } = JSON.parse(out);
  const unknowns = verdict.doubt?.lines?.map(({ unknown }: { unknown: string }) => unknown) ?? verdict.doubt?.why ?? [];
  const kinds = findings.map(({ kind }: { kind: string }) => kind);
  const reasons = outside.map(({ why }: { why: string }) => `outside:${why}`);
  return [code, ...new Set([kinds, unknowns, reasons].flat())].join(" ");
}

/** Each changes one member, given another. */
const breaks: Record<string, (member: Member, other: Member) => Partial<Member>> = {
  name: () => ({ name: "oak" }),
  address: () => ({ address: "172.28.0.99" }),
  network: () => ({ network: "other" }),
  "repeated id": (_, other) => ({ id: other.id }),
  "unlisted id": () => ({ id: 9 }),
  "unset id": () => ({ id: "$ID" }),
  list: () => ({ hosts: [] }),
  folder: (_, other) => ({ dataVolume: other.dataVolume }),
  "host port": (_, other) => ({ hostPort: other.hostPort }),
  running: () => ({ isRunning: false }),
};

const setups = fc
  .record({
    form: fc.constantFrom(...(Object.keys(writers) as (keyof typeof writers)[])),
    image: fc.constantFrom(...(Object.keys(images) as Image[])),
    size: fc.constantFrom(3, 5),
    link: fc.constantFrom(...Object.keys(breaks)),
    victim: fc.nat(4),
    prefersAddresses: fc.boolean(),
    style: fc.constantFrom(...(Object.keys(yamlStyles) as YamlStyle[])),
  })
  .filter(({ form, link }) => form !== "deployments" || !["address", "host port"].includes(link));

slowTest("a healthy setup exits with 0, and none with one broken link does, in any style of YAML", async () => {
  const property = fc.property(setups, async ({ form, image, size, link, victim, prefersAddresses, style }) => {
    const needsNames = link === "name" || form === "deployments";
    const members = healthyMembers(size, link === "address" || (prefersAddresses && !needsNames) ? "address" : "name");
    expect(await summarize(writers[form](image, members))).toBe("0");
    expect(await summarize(restyle(writers[form](image, members), style))).toBe("0");

    const [member, other] = [victim, victim + 1].map((index) => members[index % size]) as [Member, Member];
    const broken = members.map((one) => (one === member ? { ...one, ...breaks[link]?.(one, other) } : one));
    const answer = await summarize(writers[form](image, broken));
    expect(answer).toMatch(/^[14] /);
    expect(await summarize(restyle(writers[form](image, broken), style))).toBe(answer);
  });
  await fc.assert(property, sampleRuns(400));
});

const withFields = (fields: (id: number) => object, list = serverLines()) =>
  services((id) => ({ image: images.official, environment: { ZOO_MY_ID: id, ZOO_SERVERS: list }, ...fields(id) }));
const withList = (list: string) => composeFile(officialServices({ ZOO_SERVERS: list }));
const generated = composeText(withFields(() => ({}), serverLines("demo-zk").replaceAll(":2888", "-1:2888")));
const addedHosts = ["zk1:10.0.0.1", "zk2:10.0.0.2", "zk3:10.0.0.3"];
const onePort = { ports: ["2181:2181"], volumes: ["./data:/data"] };
const onMachines = (id: number) => ({
  ports: ["2888:2888", "3888:3888"],
  volumes: ["./data:/data"],
  environment: { ZOO_MY_ID: id, ZOO_SERVERS: serverLines("10.0.0.").replace(`10.0.0.${id}`, "0.0.0.0") },
});
const viaGateway = (own: number) =>
  [1, 2, 3].map((id) => `server.${id}=${id === own ? "0.0.0.0" : "172.17.0.1"}:288${id}:388${id};2181`).join(" ");
const mountedConfig = (dataDir: string, ...volumes: string[]) => ({
  ...composeFile(
    services((id) => ({
      image: images.official,
      environment: { ZOO_MY_ID: id },
      volumes: ["./zoo.cfg:/conf/zoo.cfg", ...volumes.map((volume) => volume.replace("#", `${id}`))],
    })),
  ),
  "zoo.cfg": cfg([1, 2, 3]).replace(/dataDir=.*/, `dataDir=${dataDir}`),
});
const withoutList = (environment: (id: number) => object) =>
  composeFile({
    east: { image: images.official, environment: environment(1) },
    west: { image: images.official, environment: environment(2) },
  });
const { zk1, zk2 } = officialServices();

sampleEach<[string, Files, string]>([
  ["generated names", { "compose.yaml": `name: demo\n${generated}` }, "0"],
  ["the generated names of another project", { "compose.yaml": `name: shop\n${generated}` }, "1 no-such-host"],
  ["generated names, and no name for the project", { "compose.yaml": generated }, "4 name"],
  ["generated names, in a folder with the project's name", { "demo/compose.yaml": generated }, "0"],
  ["a profile that is left out", writers.compose("official", withThird({ isRunning: false })), "1 not-running"],
  [
    "IPv6 addresses",
    composeFile(
      withFields(
        (id) => ({ networks: { n: { ipv4_address: `10.5.0.${id}` } } }),
        serverLines("[fd00::").replaceAll(":2888", "]:2888"),
      ),
    ),
    "4 address",
  ],
  ["an unset host", withList(serverLines().replace("zk3", "$HOST")), "4 variable"],
  ["addresses that Docker assigns", withList(serverLines("172.18.0.")), "4 address"],
  ["swapped hosts", withList(serverLines().replace(/zk([23])/g, (_, id) => `zk${5 - id}`)), "1 no-such-host"],
  ["names on the host's network", composeFile(officialServices({}, { network_mode: "host" })), "4 host-network"],
  ["names on the default bridge", composeFile(officialServices({}, { network_mode: "bridge" })), "1 no-such-host"],
  [
    "extra hosts on the bridge",
    composeFile(officialServices({}, { network_mode: "bridge", extra_hosts: addedHosts })),
    "4 address",
  ],
  ["one of three servers", composeFile({ zk1 }), "0 outside:host"],
  ["two of three servers", composeFile({ zk1, zk2 }), "4 name"],
  ["a proxy in place of a server", composeFile({ zk1, zk2, zk3: { image: "haproxy" } }), "4 container"],
  ["one port and one folder", composeFile(officialServices({}, onePort)), "1 port-collision shared-folder"],
  [
    "one port and one folder in Swarm",
    composeFile(officialServices({}, { ...onePort, deploy: { placement: {} } })),
    "0",
  ],
  ["one port and one folder on three machines", composeFile(withFields(onMachines)), "0 outside:port"],
  ["one port on three addresses", composeFile(withFields((id) => ({ ports: [`127.0.0.${id}:2181:2181`] }))), "0"],
  [
    "a port that another service takes",
    composeFile(
      withFields((id) => ({ ports: [`808${id}:8080`] })),
      { ui: { image: "ui", ports: ["8082:80"] } },
    ),
    "1 port-collision",
  ],
  [
    "one folder for transaction logs",
    composeFile(officialServices({}, { volumes: ["log:/datalog"] })),
    "1 shared-folder",
  ],
  [
    "one folder and a start command",
    composeFile(officialServices({}, { volumes: ["d:/data"], command: "up.sh" })),
    "4 id",
  ],
  [
    "one folder and an unset dataDir",
    composeFile(officialServices({ ZOO_DATA_DIR: "$DIR" }, { volumes: ["d:/data"] })),
    "4 folder",
  ],
  [
    "one folder that an override file replaces",
    {
      ...composeFile(officialServices({}, { volumes: ["d:/data"] })),
      "compose.override.yaml": composeText(services((id) => ({ volumes: [`d${id}:/data`] }))),
    },
    "0",
  ],
  [
    "a port that a service with a profile takes",
    composeFile(
      withFields((id) => ({ ports: [`808${id}:8080`] })),
      { ui: { image: "ui", ports: ["8082:80"], profiles: ["debug"] } },
    ),
    "0",
  ],
  [
    "links on the bridge",
    composeFile(officialServices({}, { network_mode: "bridge", links: ["zk1", "zk2", "zk3"] })),
    "0",
  ],
  [
    "a link to the wrong container",
    composeFile(officialServices({}, { network_mode: "bridge", links: ["zk1", "zk2", "zk2:zk3"] })),
    "1 no-such-host",
  ],
  ["one server that lacks its own listed name", composeFile({ oak: zk1 }), "4 name outside:host"],
  [
    "the bridge's gateway and published election ports",
    composeFile(
      withFields((id) => ({
        ports: [`288${id}:288${id}`, `388${id}:388${id}`],
        environment: { ZOO_MY_ID: id, ZOO_SERVERS: viaGateway(id) },
      })),
    ),
    "0 outside:port",
  ],
  ["a mounted zoo.cfg", mountedConfig("/data"), "0"],
  ["a mounted zoo.cfg with another dataDir", mountedConfig("/srv/zk"), "1 myid-missing"],
  ["another dataDir, which is mounted", mountedConfig("/srv/zk", "./zk#:/srv/zk"), "4 id"],
  ["one volume for both of these folders", mountedConfig("/srv/zk", "d#:/srv/zk", "d#:/data"), "0"],
  ["different ids and an empty list", withoutList((id) => ({ ZOO_MY_ID: id, ZOO_SERVERS: "" })), "1 no-server-list"],
  ["neither ids nor a list", withoutList(() => ({})), "0"],
  ["numbered names, but neither ids nor a list", composeFile(services(() => ({ image: images.official }))), "0"],
  ["mounted myid files", composeFile(officialServices({}, { volumes: ["./id:/data/myid"] })), "4 id"],
])("a Compose project with %s gets its answer", async (_, files, expected) => {
  expect(await summarize(files)).toBe(expected);
});

const withSuffix = (suffix: string) => serverLines().replaceAll(":2888", `${suffix}:2888`);
const inDomain = withSuffix(".example.com");
const project = (fields: (id: number) => object, list?: string, top: object = {}) => ({
  "compose.yaml": stringify({ services: withFields(fields, list), ...top }, { lineWidth: 0 }),
});
const nothing = () => ({});
const electionPorts = () => ({ ports: ["2888:2888", "3888:3888"] });
const onNetwork = () => ({ networks: ["quorum"] });
const linkedInDomain = (id: number) => ({
  hostname: `zk${id}`,
  domainname: "example.com",
  links: [1, 2, 3].filter((peer) => peer !== id).map((peer) => `zk${peer}:zk${peer}.example.com`),
});
const placed = () => ({ deploy: { placement: { constraints: ["node.role == worker"] } } });

sampleEach<[string, Files, string]>([
  ["hostname.domainname", project((id) => ({ hostname: `zk${id}`, domainname: "example.com" }), inDomain), "4 name"],
  ["a hostname with a domain", project((id) => ({ hostname: `zk${id}.example.com` }), inDomain), "0"],
  [
    "hostnames beside a domainname",
    project((id) => ({ hostname: `h${id}`, domainname: "lan" }), serverLines("h")),
    "0",
  ],
  ["the own hostname.domainname, and links to the peers", project(linkedInDomain, inDomain), "0"],
  ["NAME.NETWORK", project(onNetwork, withSuffix(".net"), { networks: { quorum: { name: "net" } } }), "0"],
  ["NAME.PROJECT_NETWORK", project(onNetwork, withSuffix(".shop_quorum"), { name: "shop" }), "0"],
  ["NAME.FOLDER_default", { "shop/compose.yaml": composeText(withFields(nothing, withSuffix(".shop_default"))) }, "0"],
  ["the key of a network, without its project", project(onNetwork, withSuffix(".quorum")), "4 name"],
  ["NAME.default", project(nothing, withSuffix(".default")), "4 name"],
  ["tasks.SERVICE in Swarm", project(placed, serverLines("tasks.zk")), "0"],
  ["tasks.SERVICE outside Swarm", project(nothing, serverLines("tasks.zk")), "4 name"],
  ["names of machines, and closed ports", project(nothing, inDomain), "4 name"],
  ["names of machines, and only a client port", project((id) => ({ ports: [`218${id}:2181`] }), inDomain), "4 name"],
  [
    "names of machines, and a published range",
    project(() => ({ ports: ["3880-3890:3880-3890"] }), inDomain),
    "0 outside:port",
  ],
  [
    "names of machines, and a range that ends too early",
    project(() => ({ ports: ["3880-3887:3880-3887"] }), inDomain),
    "4 name",
  ],
  [
    "names of machines, and a port that Docker picks",
    project(() => ({ ports: ["3880-3890:3888"] }), inDomain),
    "4 name",
  ],
  ["names of machines, and published election ports", project(electionPorts, inDomain), "0 outside:port"],
  [
    "names of machines, on their network",
    project(() => ({ network_mode: "host" }), inDomain),
    "0 outside:host-network",
  ],
  [
    "extra hosts, and published election ports",
    project(() => ({ ...electionPorts(), extra_hosts: addedHosts })),
    "0 outside:port",
  ],
  ["a peer at loopback", project((id) => ({ extra_hosts: id === 1 ? ["zk2:127.0.0.1"] : [] })), "4 loopback"],
  [
    "a peer at loopback, with a published port",
    project((id) => ({ ports: id === 2 ? ["3888:3888"] : [], extra_hosts: id === 1 ? { zk2: "::1" } : {} })),
    "4 loopback",
  ],
  [
    "a peer at loopback, on the host's network",
    project(() => ({ network_mode: "host", extra_hosts: ["zk1:127.0.0.1", "zk2:127.0.0.2", "zk3:127.0.0.3"] })),
    "0 outside:host-network",
  ],
  ["the container's own name at 0.0.0.0", project((id) => ({ extra_hosts: [`zk${id}:0.0.0.0`] })), "0"],
  ["the container's own name at loopback", project((id) => ({ extra_hosts: [`zk${id}:127.0.0.1`] })), "4 loopback"],
  ["a user-defined network as network_mode", project(() => ({ network_mode: "quorum" })), "4 network"],
  [
    "that network_mode on one server",
    project((id) => (id === 3 ? { network_mode: "quorum" } : onNetwork())),
    "4 network",
  ],
])("server lines with %s get their answer", async (_, files, expected) => {
  expect(await summarize(files)).toBe(expected);
});

const withAddresses = (addressOf: (id: number) => string, subnet = "10.5.0.0/22", list?: string) =>
  project((id) => ({ networks: { quorum: { ipv4_address: addressOf(id) } } }), list, {
    networks: { quorum: { ipam: { config: [{ subnet: "fd00::/64" }, { subnet }] } } },
  });
const alternative = (profile: string) => ({
  ...(officialServices()["zk3"] as object),
  container_name: "zk3",
  profiles: [profile],
});
const oneName = (id: number) => ({ container_name: "zookeeper", profiles: [`host${id}`] });

sampleEach<[string, Files, string]>([
  [
    "the first and last addresses of a subnet",
    withAddresses((id) => `10.5.${[0, 0, 1, 3][id]}.${[0, 2, 2, 254][id]}`),
    "0",
  ],
  ["an address just outside its subnet", withAddresses((id) => `10.5.${id + 1}.2`), "4 subnet"],
  ["a subnet in an unset variable", withAddresses((id) => `10.5.0.${id}`, "$SUBNET"), "0"],
  ["one address on two servers", withAddresses((id) => `10.5.0.${Math.min(id, 2)}`), "1 port-collision"],
  [
    "one listed address on two servers",
    withAddresses((id) => `10.5.0.${Math.min(id, 2)}`, undefined, serverLines("10.5.0.")),
    "1 port-collision no-such-host",
  ],
  [
    "one address on separate networks",
    project((id) => ({ networks: { default: {}, [`own${id}`]: { ipv4_address: "10.5.0.2" } } })),
    "0",
  ],
  ["one container_name", project(() => ({ container_name: "zookeeper" })), "1 port-collision"],
  ["one container_name in separate profiles", project(oneName), "4 machine"],
  [
    "one container_name in profiles that start together",
    { ...project(oneName), ".env": "COMPOSE_PROFILES=*" },
    "1 port-collision",
  ],
  [
    "one container_name on three machines",
    project((id) => ({ ...onMachines(id), container_name: "zookeeper" })),
    "0 outside:port",
  ],
  [
    "one container_name on machines with short names",
    project(() => ({ container_name: "zookeeper", network_mode: "host" }), serverLines("node")),
    "4 host-network",
  ],
  [
    "one container_name on machines in unset variables",
    project(() => ({ ...electionPorts(), container_name: "zookeeper" }), serverLines("$HOST")),
    "4 variable",
  ],
  [
    "the name of another server as container_name",
    project((id) => ({ container_name: `zk${Math.min(id, 2)}` })),
    "1 port-collision",
  ],
  [
    "one container_name for a server and its alternative",
    composeFile({ zk1, zk2, zk3: alternative("old"), next: alternative("new") }),
    "4 container",
  ],
  ["one container_name in Swarm", project(() => ({ ...placed(), container_name: "zookeeper" })), "0"],
  ["volumes_from on a server", project((id) => (id === 2 ? { volumes_from: ["zk1"] } : {})), "4 volumes"],
  [
    "volumes_from on another service",
    composeFile(officialServices(), { backup: { image: "alpine", volumes_from: ["zk1"] } }),
    "0",
  ],
])("containers with %s get their answer", async (_, files, expected) => {
  expect(await summarize(files)).toBe(expected);
});

test.each<[string, (id: number) => unknown, string]>([
  ["the same range", () => "2888-2999:2888-2999", "1 port-collision"],
  ["ranges that share their ends", (id) => `${id}000-${id + 1}000:2000-3000`, "1 port-collision"],
  ["a port inside a range", (id) => ["2181-2183:2181-2183", "2182:2181", "2184:2181"][id - 1], "1 port-collision"],
  ["ranges that only touch", (id) => `${id}000-${id}999:2000-2999`, "0"],
  ["the same range on three addresses", (id) => `127.0.0.${id}:2888-2889:2888-2889`, "0"],
  ["the same range over UDP", () => "2888-2889:2888-2889/udp", "0"],
  ["a range from which Docker picks", () => "2181-2183:2181", "0"],
  ["that range in the long syntax", () => ({ published: "2181-2183", target: 2181 }), "0"],
])("containers that publish %s get their answer", async (_, port, expected) => {
  expect(await summarize(project((id) => ({ ports: [port(id)] })))).toBe(expected);
});

test("a range that all containers publish is one problem", async () => {
  const { out } = await diagnose(project(() => ({ ports: ["2888-2999:2888-2999"] })));
  expect(out).toContain("1 problem found");
});

test.each([
  ["Compose", project((id) => (id === 2 ? { network_mode: "none" } : {})), "zk2"],
  [
    "Compose, with hostnames",
    project((id) => ({ hostname: `h${id}`, ...(id === 2 && { network_mode: "none" }) }), serverLines("h")),
    "zk2",
  ],
  ["a script", writers.script("official", withThird({ network: "none" })), "cedar"],
])("in %s, only the container without a network is blamed", async (_, files, name) => {
  const { code, out } = await diagnose(files);
  expect(code).toBe(1);
  expect(out).toMatch(new RegExp(`^${name} has no network.*Remove "network_mode: none" from ${name}.*1 problem`, "s"));
  expect((await diagnose(files, "--lang=zh-CN")).out).toContain(`删除 ${name} 的 network_mode: none`);
});

test("a client with one good address is not said to be cut off", async () => {
  const broker = { image: "bitnami/kafka", environment: { KAFKA_CFG_ZOOKEEPER_CONNECT: "zk1:2181,zk2:2182" } };
  const { out } = await diagnose(
    composeFile(
      withFields((id) => ({ ports: [`218${id}:2181`] })),
      { broker },
    ),
  );
  expect(out.replace(/\s+/g, " ")).toMatch(/\[host-port\].*It can connect only if it has another address that works/);
});

test("a copied container_name is one problem, which keeps Compose from starting", async () => {
  const copied = (id: number) => ({ container_name: `node${Math.min(id, 2)}` });
  const say = async (list: string) => (await diagnose(project(copied, list))).out.replace(/\s+/g, " ");
  expect(await say(serverLines("node"))).toMatch(
    /same container_name: node2.*docker compose up fails.* 1 problem found/,
  );
  expect(await say(serverLines("node").replace("node1", "nod1"))).toContain("2 problems found");
});

test.each<[string, (id: number) => object, string?]>([
  ["lines with localhost", nothing, serverLines().replace(/zk\d/g, "localhost")],
  ["the default bridge", () => ({ network_mode: "bridge" })],
  ["a server on another network", (id) => (id === 3 ? onNetwork() : {})],
])("a shared container_name does not hide the error about %s", async (_, fields, list) => {
  const { out } = await diagnose(project((id) => ({ container_name: "zookeeper", ...fields(id) }), list));
  expect(out).toMatch(/\[port-collision\]/);
  expect(out).toMatch(/\[no-such-host\]/);
});

test("a shared address does not hide a misspelt name", async () => {
  const list = serverLines().replace("zk3", "zoo3");
  const { out } = await diagnose(withAddresses((id) => `10.5.0.${Math.min(id, 2)}`, undefined, list));
  expect(out).toContain("2 problems found");
});

const conflicts = {
  "shared-folder": { volumes: ["./data:/data"] },
  "port-collision": { ports: ["2181:2181"] },
};

slowTest.each(Object.entries(conflicts))("only evidence of Swarm excuses a %s", async (kind, conflict) => {
  const onServers = (deploy: object) => summarize(composeFile(officialServices({}, { ...conflict, deploy })));
  for (const deploy of [{ placement: {} }, { endpoint_mode: "dnsrr" }]) expect(await onServers(deploy)).toBe("0");
  for (const deploy of [{ replicas: 1 }, { mode: "replicated" }, { resources: {}, restart_policy: {} }]) {
    expect(await onServers(deploy)).toBe("4 machine");
    expect(await summarize(composeFile(officialServices({}, { deploy })))).toBe("0");
  }
  expect(await onServers({ resources: {} })).toBe(`1 ${kind}`);
  const web = { image: "nginx", deploy: { mode: "global", placement: {} } };
  expect(await summarize(composeFile(officialServices({}, conflict), { web }))).toBe(`1 ${kind}`);
  expect(await summarize(project(() => conflict, undefined, { networks: { default: { driver: "overlay" } } }))).toBe(
    "0",
  );
});

test("one server in global mode shows that the whole file is for Swarm", async () => {
  const list = serverLines("tasks.zk");
  const withMode = (mode: string) =>
    project((id) => (id === 3 ? { deploy: { mode }, environment: { ZOO_MY_ID: "$ID", ZOO_SERVERS: list } } : {}), list);
  expect(await summarize(withMode("global"))).toBe("4 id");
  expect(await summarize(withMode("replicated"))).toBe("4 name id");
});

test("docker run with --volumes-from or NAME.NETWORK gets the answer of Compose", async () => {
  const script = writers.script("official", healthyMembers(3))["up.sh"];
  expect(await summarize({ "up.sh": script.replace("--name cedar", "$& --volumes-from ash") })).toBe("4 volumes");
  expect(await summarize({ "up.sh": script.replaceAll(":2888", ".quorum:2888") })).toBe("0");
  expect(await summarize({ "up.sh": script.replaceAll(":2888", ".quorun:2888") })).toBe("4 name");
});

test("the lines that lead outside are named, also next to a problem and in each language", async () => {
  const say = async (files: Files, ...flags: string[]) => (await diagnose(files, ...flags)).out.replace(/\s+/g, " ");
  const sentence = "Outside the input, and not checked: server.2, server.3 (compose.yaml:2).";
  const files = composeFile({ zk1 });
  expect(await say(files)).toContain(sentence);
  expect(await say(files, "--lang=zh-CN")).toContain("server.2、server.3（compose.yaml:2）指向输入之外的主机");
  const withoutClientPort = { "compose.yaml": files["compose.yaml"].replaceAll(";2181", "") };
  expect(await say(withoutClientPort)).toMatch(/1 problem found.*not checked: server.2, server.3/);
});

test.each([0, 2])("a Compose project in JSON with an indentation of %i gets the same answer", async (indent) => {
  const pipe = (fields: Record<string, unknown>) => {
    const stdin = JSON.stringify({ name: "shop", services: officialServices({}, fields) }, undefined, indent);
    return run(["diagnose", "-"], { stdin });
  };
  expect(await pipe({})).toMatchObject({ code: 0, err: "" });
  expect(await pipe({ volumes: ["./data:/data"] })).toMatchObject({
    code: 1,
    out: expect.stringContaining("[shared-folder]"),
  });
});

test("an open line is named with its place, in each language", async () => {
  const files = withList(serverLines().replace("zk3", "$HOST"));
  const say = async (language: string) => (await diagnose(files, "--lang", language)).out.replace(/\s+/g, " ");
  expect(await say("en")).toContain(
    "server.3 (compose.yaml:2) could not be checked: the host has a variable that is not set.",
  );
  expect(await say("zh-CN")).toContain("无法检查 server.3（compose.yaml:2）：主机名中有未设置的变量。");
});

test("the fix for one volume saves every container's folders first, and does not guess which are the newest", async () => {
  const { out } = await diagnose(composeFile(officialServices({}, { volumes: ["d:/data"] })));
  const text = out.replace(/\s+/g, " ");
  expect(text).toMatch(/out of each of these containers.*Stop S1, S2 and S3.*Keep the old volumes.*highest last zxid/);
  expect(text).not.toContain("S1 only");
});

test("an exited container that another has replaced is left out", async () => {
  const members = healthyMembers(3);
  const old = { ...(members[2] as Member), name: "old", hosts: ["ash", "beech", "old"], isRunning: false };
  expect(await summarize(writers.inspect("official", [old, ...members]))).toBe("0");
  expect(await summarize(writers.inspect("official", [{ ...old, isRunning: true }, ...members]))).toMatch(/^1 /);
});

test("a relative folder is not the same after a cd", async () => {
  const members = healthyMembers(3).map((member) => ({ ...member, dataVolume: "$PWD/data" }));
  const script = writers.script("official", members)["up.sh"];
  expect(await summarize({ "up.sh": script })).toBe("1 shared-folder");
  expect(await summarize({ "up.sh": script.replace(/^docker.*--name (\w+)/gm, "cd /srv/$1\n$&") })).toBe("0");
});

test("the Services of Deployments must be in the input", async () => {
  const documents = writers.deployments("official", healthyMembers(3))["zk.yaml"].split("---\n");
  const withoutServices = documents.filter((document) => !document.includes("kind: Service"));
  expect(await summarize({ "zk.yaml": joinDocuments(...withoutServices) })).toBe("4 service");
});

/** As kompose writes it: one file for each object. Nothing in a Service mentions ZooKeeper. */
function manifestFolder(members: readonly Member[], change = (text: string) => text): Files {
  const text = change(writers.deployments("official", members)["zk.yaml"]);
  const documents = (restyle({ "zk.yaml": text }, "block")["zk.yaml"] as string).split("---\n");
  return Object.fromEntries(documents.map((document, index) => [`k8s/${index}.yaml`, document]));
}

const diagnoseFolder = (files: Files) => run(["diagnose", "k8s"], { files, directories: ["k8s"] });
const renamePods = (text: string) => text.replace(/kind: Deployment\nmetadata: \{ name: /g, "$&pod-");

slowTest("in a folder, the files with only Services are read", async () => {
  const healthy = await diagnoseFolder(manifestFolder(healthyMembers(3)));
  expect(healthy).toMatchObject({ code: 0, err: "" });
  expect(healthy.out).toContain("No problem found in 3 configurations.");
  expect(await diagnoseFolder(manifestFolder(withThird({ network: "other" })))).toMatchObject({
    code: 1,
    out: expect.stringContaining("[no-such-host]"),
  });
});

slowTest("Deployments are checked next to another ensemble, whatever their names", async () => {
  const other = { "k8s/compose.yaml": composeText(officialServices()) };
  const withOther = (members: Member[]) => diagnoseFolder({ ...manifestFolder(members, renamePods), ...other });
  expect((await withOther(healthyMembers(3))).code).toBe(0);
  expect((await withOther(withThird({ network: "other" }))).code).toBe(1);
});

test("the Services of a chart, a sample or another program stay out of a folder's input", async () => {
  const service = "apiVersion: v1\nkind: Service\nmetadata:\n  name: ash\nspec:\n  selector: {app: web}\n";
  const { code, err } = await diagnoseFolder({
    "k8s/0-chart.yaml": service.replace("app: web", "app: {{ .Values.app }}"),
    "k8s/0-example.yaml": service,
    "k8s/0-web.yaml": joinDocuments(service, "kind: Pod\nspec:\n  containers: [{image: nginx}]\n"),
    ...manifestFolder(healthyMembers(3)),
  });
  expect([code, err]).toEqual([0, expect.stringContaining("and 2 more")]);
});

test("if a folder has nothing to check, its Services are not blamed", async () => {
  const { code, out } = await diagnoseFolder(
    manifestFolder(healthyMembers(3), (text) =>
      text.replaceAll("ZOO_", "").replaceAll(images.official, "shop/zookeeper"),
    ),
  );
  expect(code).toBe(4);
  expect(out.match(/k8s\/\d/g)).toEqual(["k8s/0", "k8s/2", "k8s/4"]);
});

test.each([
  [".shop", "4 service"],
  [".shop.svc.cluster.local", "4 service"],
  [".zk.example.com", "0 outside:host"],
])("without their Services, Deployments at NAME%s get their answer", async (suffix, expected) => {
  const folder = manifestFolder(healthyMembers(3), (text) => text.replaceAll(":2888", `${suffix}:2888`));
  const deployments = Object.values(folder).filter((text) => text.includes("kind: Deployment"));
  expect(await summarize({ "zk.yaml": joinDocuments(...deployments) })).toBe(expected);
});

interface Pods {
  /** `#` is the server's id, here and in the other texts. */
  readonly host?: string;
  readonly metadata?: object;
  readonly spec?: object;
  /** Each server has one Service for each entry. */
  readonly services?: readonly { readonly metadata?: object; readonly spec?: object }[];
}

function deploymentsWith({ host = "zk#", metadata, spec, services = [{}] }: Pods): Files {
  const ids = [1, 2, 3];
  const fill = (object: object, id: number) =>
    stringify(JSON.parse(JSON.stringify(object).replaceAll("#", `${id}`)), { lineWidth: 0 });
  const list = ids.map((id) => `server.${id}=${host.replaceAll("#", `${id}`)}:2888:3888;2181`).join(" ");
  const env = [
    { name: "ZOO_MY_ID", value: "#" },
    { name: "ZOO_SERVERS", value: list },
  ];
  const template = {
    metadata: { labels: { app: "zookeeper", id: "s#" } },
    spec: { containers: [{ image: images.official, env }], ...spec },
  };
  const objects = [
    { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "pod-#", ...metadata }, spec: { template } },
    ...services.map((service) => ({
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "zk#", ...metadata, ...service.metadata },
      spec: { selector: { id: "s#" }, ports: [{ port: 2888 }, { port: 3888 }], ...service.spec },
    })),
  ];
  return { "zk.yaml": joinDocuments(...ids.flatMap((id) => objects.map((object) => fill(object, id)))) };
}

const inShop = { namespace: "shop" };
const oneHeadless = [{ metadata: { name: "peers" }, spec: { clusterIP: "None", selector: { app: "zookeeper" } } }];
const inSubdomain = { spec: { hostname: "zk#", subdomain: "peers" }, services: oneHeadless };

sampleEach<[string, Pods, string]>([
  ["the namespace of their Services", { host: "zk#.shop.svc.cluster.local", metadata: inShop }, "0"],
  ["another namespace", { host: "zk#.default.svc.cluster.local", metadata: inShop }, "4 service"],
  [
    "a namespace that only the pods state",
    { host: "zk#.dev", metadata: inShop, services: [{ metadata: { namespace: undefined } }] },
    "4 service",
  ],
  ["a namespace that only the Services state", { host: "zk#.dev", services: [{ metadata: inShop }] }, "4 service"],
  [
    "one name in three namespaces",
    {
      host: "zk.dc#",
      metadata: { namespace: "dc#" },
      services: [{ metadata: { name: "zk" }, spec: { selector: { app: "zookeeper" } } }],
    },
    "0",
  ],
  ["a domain that begins like a Service", { host: "zk#.example.com" }, "0 outside:host"],
  ["HOSTNAME.SUBDOMAIN", { host: "zk#.peers.shop.svc.cluster.local", metadata: inShop, ...inSubdomain }, "0"],
  ["another hostname in the subdomain", { host: "zoo#.peers", ...inSubdomain }, "4 service"],
  [
    "the hostname in another subdomain",
    { host: "zk#.peers", ...inSubdomain, spec: { hostname: "zk#", subdomain: "old" } },
    "4 service",
  ],
  ["a subdomain without its Service", { host: "zk#.peers", ...inSubdomain, services: [] }, "4 service"],
  ["two equal copies of a Service", { services: [{}, { spec: { type: "NodePort" } }] }, "0"],
  ["two copies of a Service that disagree", { services: [{ spec: { selector: { id: "old#" } } }, {}] }, "4 service"],
  ["another value of a label", { services: [{ spec: { selector: { id: "t#" } } }] }, "1 no-such-host"],
  ["a label that a tool adds", { services: [{ spec: { selector: { deploymentconfig: "pod-#" } } }] }, "4 service"],
  ["a variable in a selector", { services: [{ spec: { selector: { id: "s#", app: "$APP" } } }] }, "4 service"],
  ["no quorum port in their Services", { services: [{ spec: { ports: [{ port: 3888 }] } }] }, "4 service"],
  ["no election port in their Services", { services: [{ spec: { ports: [{ port: 2888 }] } }] }, "4 service"],
  [
    "a second copy of a Service with fewer ports",
    { services: [{}, { spec: { ports: [{ port: 2181 }] } }] },
    "4 service",
  ],
  ["only the client port in their Services", { services: [{ spec: { ports: [{ port: 2181 }] } }] }, "4 service"],
  [
    "only that port in headless Services",
    { services: [{ spec: { clusterIP: "None", ports: [{ port: 2181 }] } }] },
    "0",
  ],
])("Deployments with %s get their answer", async (_, pods, expected) => {
  expect(await summarize(deploymentsWith(pods))).toBe(expected);
});

test("the report says that a StatefulSet's Services were not looked for", async () => {
  const { code, out } = await diagnose({ "zk.yaml": statefulSet(3, startScript + listVariable(3)) });
  expect([code, out.replace(/\s+/g, " ")]).toEqual([
    0,
    expect.stringMatching(/Not checked.*whether a StatefulSet's Services exist/),
  ]);
});

test("a line with the Service of a StatefulSet must name one of its pods", async () => {
  const manifest = joinDocuments(headlessService, statefulSet(3, startScript + listVariable(3)));
  expect(await summarize({ "zk.yaml": manifest })).toBe("0");
  expect(await summarize({ "zk.yaml": manifest.replaceAll("=zk-", "=zookeeper-") })).toBe("4 container");
});
