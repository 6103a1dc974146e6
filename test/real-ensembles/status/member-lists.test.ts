// What `status` concludes from the servers' member lists, and from the names that the user gives.
import { describe, expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import { type FakeServer, type Hosts, status, stopped } from "./recorded-servers.ts";
import { configOf, createEnsemble, hostsOf } from "./true-ensembles.ts";

const ensemble = createEnsemble(3);
const three = hostsOf(ensemble);
const onlySrvr = hostsOf(createEnsemble(3, () => ({ whitelist: [] })));
const editFirst = (edit: (config: string) => string) =>
  hostsOf(ensemble, (config, sid) => (sid === 1 ? edit(config) : config));
const rename = (hosts: Hosts, names: Record<string, string>) =>
  Object.fromEntries(Object.entries(names).map(([name, host]) => [name, hosts[host] ?? stopped]));

describe("the servers' lines", () => {
  sampleEach([
    ["zk2:2889:3888", "zk2:2889:3888"],
    ["zk2:2888:3889", "zk2:2888:3889"],
    ["zk9\u001b:2888:3888", "zk9?:2888:3888"],
    ["0.0.0.0:2888:3888", "0.0.0.0:2888:3888"],
  ])("differ if S1 has %j for S2", async (line, shown) => {
    const result = await status(editFirst((config) => config.replace("zk2:2888:3888", line)));
    expect(result.next?.doubts).toEqual(["lines-differ"]);
    expect(result.text).toContain(`disagree about server.2: S1 has ${shown} and S2 has zk2:2888:3888.`);
  });

  test.each([2, 3])("are equal if each of %i servers lists itself as 0.0.0.0, with its client port", async (count) => {
    const hosts = hostsOf(createEnsemble(count), (config, sid) =>
      config.replace(`zk${sid}:2888:3888:participant`, "0.0.0.0:2888:3888:participant;0.0.0.0:2181;0.0.0.0:2281"),
    );
    expect(await status(hosts)).toMatchObject({ code: 0, next: { doubts: [] } });
  });

  test("are equal if one server has localhost where the others have 127.0.0.1", async () => {
    const hosts = hostsOf(ensemble, (config, sid) =>
      config.replace(/zk(\d):2888:3888/g, `${sid === 1 ? "localhost" : "127.0.0.1"}:288$1:388$1`),
    );
    expect(await status(hosts)).toMatchObject({ code: 0, next: { doubts: [] } });
  });

  test.each<[string, (config: string) => string]>([
    ["different-ensembles", (config) => config.replaceAll("zk", "test")],
    ["members-differ", (config) => `${config}\ngroup.1=1:2:3\nweight.1=3`],
  ])("allow no prediction with the note %s", async (kind, edit) => {
    const result = await status(editFirst(edit), ["zk1,zk2,zk3", "--without", "2"]);
    expect(result).toMatchObject({ code: 4, verdict: "problems", next: null, without: { doubts: ["conflict"] } });
    expect(result.notes[0]?.kind).toBe(kind);
  });
});

describe("a zoo.cfg", () => {
  const outdated = { "zoo.cfg": "server.7=zk1:1:2\nserver.2=zk2:1:2\nserver.3=zk3:1:2\nserver.1=old:1:2" };

  test("only supplies addresses if the servers answer conf", async () => {
    expect(await status({ ...three, old: stopped }, ["zoo.cfg"], outdated)).toMatchObject({
      servers: [{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: null }],
      quorum: { voters: 3, mayFail: 1 },
      next: { sid: 2, doubts: [] },
    });
  });

  test("allows no prediction if only the AdminServers contradict it", async () => {
    const files = { "zoo.cfg": configOf(createEnsemble(2)) };
    const { next, notes } = await status(onlySrvr, ["zoo.cfg", "http://zk3"], files);
    expect([next, notes[0]?.kind]).toEqual([null, "members-mismatch"]);
  });

  sampleEach([
    [";2182;2281", [], 2182],
    [";2182;2281", ["--tls"], 2281],
    [";;0.0.0.0:2281", ["--tls"], 2281],
    ["", [], 2181],
  ])("whose lines end in %s gives with %j the port %i", async (ports, flags, port) => {
    const files = { "zoo.cfg": configOf(ensemble).replaceAll("participant", `participant${ports}`) };
    const { code, servers } = await status(three, ["zoo.cfg", ...flags], files);
    expect([code, servers[0]?.address]).toEqual([0, `zk1:${port}`]);
  });
});

describe("one server under two names", () => {
  const names = { zk1: "zk1", zk2: "zk2", zk3: "zk3", alias: "zk3" };
  const note = { kind: "same-server", addresses: ["zk3:2181", "alias:2181"] };

  test("counts once if its sid shows that, and may be stopped by either name", async () => {
    const result = await status(rename(three, names), ["zk1,zk2,zk3,alias", "--without", "alias"]);
    expect(result).toMatchObject({ code: 0, quorum: { serving: 3 }, without: { sids: [3], election: true } });
    expect(result.notes).toContainEqual(note);
  });

  test("counts once if its IP address shows that", async () => {
    const dns = { zk3: ["127.0.0.3"], alias: ["::1", "127.0.0.3"] };
    const result = await status(rename(onlySrvr, names), undefined, {}, dns);
    expect(result).toMatchObject({ code: 0, quorum: { voters: 3 } });
    expect(result.notes).toContainEqual(note);
  });

  test("counts once as a client port and an AdminServer", async () => {
    const result = await status(onlySrvr, ["zoo.cfg", "http://zk3"], { "zoo.cfg": configOf(ensemble) });
    expect([result.servers.length, result.next?.doubts]).toEqual([3, ["zoo-cfg"]]);
  });

  test("is a doubt if nothing shows that", async () => {
    expect((await status(rename(onlySrvr, { ...names, alias: "zk1" }))).next?.doubts).toContain("aliases");
  });
});

describe("a name with several addresses", () => {
  sampleEach([
    ["zk", ["127.0.0.3", "127.0.0.1", "127.0.0.2"], "127.0.0.1:2181"],
    ["zk", ["::3", "::1", "::2"], "[::1]:2181"],
    ["http://zk:8080", ["127.0.0.3", "127.0.0.1", "127.0.0.2"], "http://127.0.0.1:8080"],
  ])("such as %s at %j means several servers, which are still asked by that name", async (name, ips, first) => {
    const hosts = rename(three, Object.fromEntries(ips.map((ip) => [ip, `zk${ip.at(-1)}`])));
    const result = await status(hosts, [name], {}, { zk: ips });
    expect(result).toMatchObject({ code: 0, servers: [{ sid: 1, address: first }, { sid: 2 }, { sid: 3 }] });
    expect(new Set(result.requests.map(({ host }) => host))).toEqual(new Set(["zk"]));
  });

  test("means one server if the addresses are of different families, or if a zoo.cfg names it", async () => {
    expect((await status(three, ["zk3"], {}, { zk3: ["::1", "127.0.0.1"] })).servers).toHaveLength(1);
    const files = { "zoo.cfg": configOf(ensemble) };
    expect((await status(three, ["zoo.cfg"], files, { zk3: ["127.0.0.1", "127.0.0.2"] })).servers).toHaveLength(3);
  });
});

describe("the prediction", () => {
  const oneDown = (whitelist: string[]) => hostsOf(createEnsemble(3, (sid) => ({ isDown: sid === 1, whitelist })));

  test("agrees with the leader's count if a member that was not given is down", async () => {
    expect((await status(oneDown(["conf", "mntr"]), ["zk2,zk3"])).next?.outcome).toBe("no-quorum");
  });

  test("is not made if the leader counts fewer followers than answered", async () => {
    const hosts = { ...three, ...rename(oneDown(["conf", "mntr"]), { zk3: "zk3" }) };
    expect((await status(hosts)).next).toMatchObject({ outcome: "unknown", doubts: ["unsynced"] });
  });

  test("says that it counts a silent server as a voter", async () => {
    expect((await status(oneDown([]))).next?.doubts).toContain("silent-voter");
  });
});

test("ClickHouse Keeper gets its states shown, and no prediction", async () => {
  const keeper =
    (mode: string, zxid: string): FakeServer =>
    () => ({ text: `ClickHouse Keeper version: v24.8.1.1-lts\nOutstanding: 0\nZxid: ${zxid}\nMode: ${mode}\n` });
  const hosts = { a: keeper("leader", "0x2a"), b: keeper("follower", "42") };
  expect(await status(hosts)).toMatchObject({
    code: 0,
    servers: [{ state: "LEADING" }, { state: "FOLLOWING", zxid: "0x2a" }],
    epoch: null,
    quorum: null,
    next: null,
    notes: [{ kind: "keeper" }],
  });
  const empty = await status({ a: keeper("leader", "0x") });
  expect(empty.servers).toMatchObject([{ state: "LEADING", zxid: "0x0" }]);
  expect(await status(hosts, ["a,b", "--without", "b"])).toMatchObject({ code: 4, without: { doubts: ["keeper"] } });
  expect((await status({ ...three, b: hosts.b })).text).toContain("only the first is a ClickHouse Keeper");
  const starting = () => ({ text: "This instance is not currently serving requests" });
  expect((await status({ ...hosts, b: starting })).servers[1]?.state).toBe("NOT_SERVING");
});

sampleEach([
  ["closed", undefined, "maxClientCnxns"],
  ["tls", "UNABLE_TO_VERIFY_LEAF_SIGNATURE", "the CA of the server's certificate is unknown"],
  ["tls", "ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED", "the server wants a client certificate"],
  ["tls", "ERR_SSL_WRONG_VERSION_NUMBER", "Check the port"],
] as const)("the failure %s %s is explained", async (failure, code, text) => {
  expect((await status({ zk: () => ({ failure, ...(code && { code }) }) })).text).toContain(text);
});
