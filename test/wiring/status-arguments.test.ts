import { describe, expect, test } from "vitest";
import { parseTargets } from "../../src/real-ensembles/status/addresses.ts";
import { readZooCfgTargets } from "../../src/wiring/status-config.ts";
import { run, runAndGetErrors } from "../cli/fake-io.ts";
import {
  type FakeServer,
  fakeNetwork,
  healthy,
  srvrOnly,
  status,
  stopped,
} from "../real-ensembles/status/recorded-servers.ts";
import { sampleEach } from "../support/tiers.ts";

test.each([
  ["zk1", ["zk1:2181"]],
  ["ZK1:2182, 10.0.0.2,[::1]:2183/kafka/a", ["zk1:2182", "10.0.0.2:2181", "[::1]:2183"]],
  ["http://zk1:8080/commands/srvr?token=x,https://zk2/", ["http://zk1:8080", "https://zk2"]],
  ["zk1,http://ann:a,b@proxy/zk2/commands", ["zk1:2181", "http://proxy/zk2/commands"]],
])("the argument %s is parsed as the addresses %j", (argument, addresses) => {
  expect(parseTargets(argument, false).map(({ address }) => address)).toEqual(addresses);
});

test("an address that is given twice is asked once", async () => {
  expect((await status(healthy, ["zk3", "zk3:2181,zk2"])).servers).toHaveLength(2);
});

// These tests have no network, so a request would end in an internal error instead.
test.each([
  [[], "no server address was given"],
  [[""], "expected an address"],
  [["2181"], "expected an address"],
  [["zk1,,zk2"], "expected an address"],
  [["zk1:99999"], '"zk1:99999"'],
  [["zk1/kafka,zk2/kafka"], '"zk1/kafka"'],
  [["::1"], "expected an address"],
  [["ftp://zk1"], "expected an address"],
  [["zoo.cfg"], "zoo.cfg: no such file"],
  [["conf/zoo.cfg.dynamic.100000000"], "no such file"],
  [[Array.from({ length: 101 }, (_, index) => `zk${index}`).join()], "expected at most 100"],
  [["zk1", "--timeout", "0"], "--timeout: expected a time in milliseconds"],
  [["zk1", "--watch", "5x"], "--watch: expected a number of seconds"],
  [["zk1", "--watch", "-f", "yaml"], "--watch cannot be combined with --format yaml"],
  [["zk1", "--watch", "-o", "out.txt"], "--watch cannot be combined with --output"],
  [["http://zk1:8080", "--tls"], "--tls: expected https://"],
])("status %j is rejected", async (args, message) => {
  expect(await runAndGetErrors(["status", ...args])).toEqual([expect.stringContaining(message)]);
});

test.each([
  [["--key", "store.jks"], "--key needs --cert"],
  [["--ca", "store.jks"], "store.jks: this file has no CERTIFICATE block"],
  [["--cert", "cert.pem"], "cert.pem: this file has no PRIVATE KEY block"],
])("the TLS options %j are rejected", async (args, message) => {
  const world = { network: fakeNetwork({}), files: { "store.jks": "x", "cert.pem": "-----BEGIN CERTIFICATE-----" } };
  expect(await runAndGetErrors(["status", "zk1", ...args], world)).toEqual([expect.stringContaining(message)]);
});

sampleEach([
  "http://ann:hunter2@zk3:8080",
  "http://ann:hunter2,hunter2@zk3:8080/commands?token=hunter2",
  "http://hunter2@zk3:8080",
  "http://hunter2:12/hunter2@zk3:8080",
  "http://ann:hunter2#hunter2@zk3:8080",
  "http://ann:hunter2%zz@zk3:8080",
  "http://ann:hunter2@zk3:port?token=hunter2",
  "ann:hunter2,hunter2@zk3:2181",
  "zk://ann:hunter2@zk3/a.cfg",
])("the credentials in %s are never printed", async (url) => {
  for (const flags of [[], ["--json"], ["-f", "yaml"], ["--tls"], ["--wrong"]]) {
    const { out, err, code } = await run(["status", url, ...flags], { network: fakeNetwork(healthy) });
    expect(code).not.toBe(3);
    expect(out + err).not.toContain("hunter2");
  }
});

describe("a zoo.cfg", () => {
  const servers = [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888`).join("\n");
  const targets = (text: string, tls = false) =>
    readZooCfgTargets(text, "zoo.cfg", tls).targets.map(({ sid, address }) => `${sid} ${address}`);

  test("gives the sids and members that the default whitelist hides", async () => {
    const hosts = { zk1: srvrOnly(healthy.zk1), zk2: srvrOnly(healthy.zk2), zk3: srvrOnly(healthy.zk3) };
    expect(await status(hosts, ["zoo.cfg"], { "zoo.cfg": servers })).toMatchObject({
      code: 0,
      quorum: { voters: 3, mayFail: 1, assumes: null },
      next: { sid: 2, doubts: ["zoo-cfg"] },
    });
  });

  test.each([
    ["tickTime=1000\nsyncLimit=2", 2000],
    ["", null],
  ])("with the timing %j gives %s ms until a partition shows", async (timing, ms) => {
    const hosts = { zk1: srvrOnly(healthy.zk1), zk2: srvrOnly(healthy.zk2), zk3: srvrOnly(healthy.zk3) };
    const { notes } = await status(hosts, ["zoo.cfg"], { "zoo.cfg": `${timing}\n${servers}` });
    expect(notes).toEqual([{ kind: "partition-delay", ms }]);
  });

  test("gives each server's client address", () => {
    const text =
      "clientPort=2000\nserver.1=a:1:2\nserver.2=b:1:2;2001\nserver.3=c:1:2;front:2002\nserver.4=d:1:2;127.0.0.1:2003";
    expect(targets(text)).toEqual(["1 a:2000", "2 b:2001", "3 front:2002", "4 d:2003"]);
  });

  test("gives the last of two client ports, as ZooKeeper does", () => {
    expect(targets("clientPort=2181\nserver.1=a:1:2\nclientPort=2182")).toEqual(["1 a:2182"]);
  });

  test("gives the secure port with --tls", () => {
    expect(targets("clientPort=2181\nsecureClientPort=2281\nserver.1=a:1:2", true)).toEqual(["1 a:2281"]);
  });

  test.each([
    ["server.1=a:1:2;front:2181;back:2281", "1 front:2181", "1 back:2281"],
    ["secureClientPort=2999\nserver.1=a:1:2;front:2181;2281", "1 front:2181", "1 a:2281"],
    ["clientPort=2000\nserver.1=a:1:2;;2281", "1 a:2000", "1 a:2281"],
    ["secureClientPort=0\nserver.1=a:1:2", "1 a:2181", "1 a:2181"],
  ])("with %j gives %s, and %s with --tls", (text, plain, secure) => {
    expect([...targets(text), ...targets(text, true)]).toEqual([plain, secure]);
  });

  test.each([
    ["server.1=zk1:2888:3888;;2281", 1],
    ["secureClientPort=2281\nserver.1=zk1:2888:3888", 2],
  ])("with only a secure port, as in %j, asks for --tls and guesses no port", async (text, line) => {
    const network = fakeNetwork(healthy);
    const { err, code } = await run(["status", "zoo.cfg"], { network, files: { "zoo.cfg": text } });
    expect(err).toBe(
      `zk-elect: zoo.cfg:${line}: server.1: this server is not asked, because its only client port, "zk1:2281", needs --tls\n`,
    );
    expect([code, network.requests]).toEqual([2, []]);
  });

  test("with one server that has only a secure port asks the others, and names that one", async () => {
    const network = fakeNetwork(healthy);
    const files = { "zoo.cfg": servers.replace("zk1:2888:3888", "$&;;2281") };
    const { err } = await run(["status", "zoo.cfg"], { network, files });
    expect(err).toMatch(/^zk-elect: zoo.cfg:1: server.1: .*needs --tls\n$/);
    expect(new Set(network.requests.map(({ host }) => host))).toEqual(new Set(["zk2", "zk3"]));
  });

  test("does not turn 0.0.0.0 into this machine", () => {
    expect(targets("server.1=0.0.0.0:1:2\nserver.2=b:1:2;0.0.0.0:2181")).toEqual(["2 b:2181"]);
  });

  test("gives no sid if several servers share the host and the client port", () => {
    expect(new Set(targets("clientPort=2182\nserver.1=a:1:2\nserver.2=a:3:4"))).toEqual(new Set(["undefined a:2182"]));
  });

  test("without servers is rejected, instead of meaning localhost", async () => {
    const files = { "zoo.cfg": "clientPort=2181" };
    expect(await runAndGetErrors(["status", "zoo.cfg"], { files })).toEqual([expect.stringContaining("server.")]);
  });
});

test("a host with the name of a built-in scenario gets a note, but only if its lookup fails", async () => {
  const unknown = () => ({ failure: "connect", code: "ENOTFOUND" }) as const;
  const ask = (host: string, server: FakeServer) => run(["status", host], { network: fakeNetwork({ [host]: server }) });
  expect(await ask("late-joiner", unknown)).toMatchObject({
    code: 1,
    err: "zk-elect: late-joiner is not a known host, but it is a built-in scenario. To see its election, run: zk-elect simulate late-joiner\n",
  });
  expect((await ask("late-joiner", stopped)).err).toBe("");
  expect((await ask("zk1", unknown)).err).toBe("");
});

test.each([
  ["http://zk1:8080", "ECONNREFUSED", true],
  ["http://zk1:8080", "ETIMEDOUT", false],
  ["zk1:2181", "ECONNREFUSED", false],
])("for %s and %s, whether the report says that the AdminServer may be off is %s", async (address, code, isSaid) => {
  const { out } = await run(["status", address], {
    network: fakeNetwork({ zk1: () => ({ failure: "connect", code }) }),
  });
  expect(out.includes("The AdminServer is off by default since ZooKeeper 3.10.")).toBe(isSaid);
});
