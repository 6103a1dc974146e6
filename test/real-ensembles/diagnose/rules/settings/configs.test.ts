import { describe, expect, test } from "vitest";
import { looksLikeConfig } from "../../../../../src/real-ensembles/diagnose/evidence/zoo-cfg.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { cfg, findingsOf, logOf, notificationEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const head = ["tickTime=2000", "initLimit=10", "syncLimit=5", "dataDir=/data", "clientPort=2181"];
const file = (...lines: readonly string[]) => `${[...head, ...lines].join("\n")}\n`;

sampleEach([
  ["three servers", cfg([1, 2, 3])],
  ["five servers, with gaps between the ids", cfg([1, 2, 5, 7, 9])],
  ["three voters and an observer", cfg([1, 2, 3], "server.4=zk4:2888:3888:observer")],
  ["a standalone server", file()],
  ["a file that refers to a dynamic file", file("dynamicConfigFile=/etc/zoo.cfg.dynamic")],
  ["a dynamic file", "server.1=a:2888:3888;2181\nserver.2=b:2888:3888;2181\nserver.3=c:2888:3888;2181\n"],
  ["servers on one host with different ports", file("server.1=h:1:2", "server.2=h:3:4", "server.3=h:5:6")],
  [
    "0.0.0.0 in every line, with different ports",
    file("server.1=0.0.0.0:1:2", "server.2=0.0.0.0:3:4", "server.3=0.0.0.0:5:6"),
  ],
  ["0.0.0.0 in only one line", file("server.1=a:1:2", "server.2=0.0.0.0:1:2", "server.3=c:1:2").replace("2181", "9")],
])("a valid configuration gives at most a note: %s", async (_, text) => {
  const { findings } = await diagnoseTexts({ "zoo.cfg": text });
  expect(findings.filter(({ severity }) => severity !== "note")).toEqual([]);
});

describe("mistakes in one configuration", () => {
  sampleEach([
    ["two servers", cfg([1, 2]), "warning tiny-ensemble [] zoo.cfg:6 zoo.cfg:7"],
    ["four servers", cfg([1, 2, 3, 4]), "warning even-ensemble [] zoo.cfg:6 zoo.cfg:7 zoo.cfg:8 zoo.cfg:9"],
    [
      "0.0.0.0 with the same ports in every line",
      file("server.1=0.0.0.0:1:2", "server.2=0.0.0.0:1:2", "server.3=0.0.0.0:1:2"),
      "error no-such-host [] zoo.cfg:6 zoo.cfg:7 zoo.cfg:8",
    ],
    ["a duplicate id", cfg([1, 2, 3, 2]), "error id-twice [] zoo.cfg:7 zoo.cfg:9"],
    ["the same id in every line", cfg([1, 1, 1]), "error id-twice [] zoo.cfg:6 zoo.cfg:7 zoo.cfg:8"],
    [
      "a server line without an election port",
      cfg([1, 2, 3], "server.4=zk4:2888"),
      "error bad-server-line [] zoo.cfg:9",
    ],
    ["a misspelt key", cfg([1, 2, 3], "sever.4=zk4:2888:3888"), "error misread-key [] zoo.cfg:9"],
    [
      "a no-break space, which Java does not trim",
      cfg([1, 2, 3], "server.4=zk4:2888:3888\u00a0"),
      "error bad-server-line [] zoo.cfg:9",
    ],
    [
      "a zero-width space in a host name",
      cfg([1, 2, 3], "server.4=zk\u200b4:2888:3888"),
      "error bad-server-line [] zoo.cfg:9",
    ],
    ["an id that is not a number", cfg([1, 2, 3], "server.x=zk4:1:2"), "error bad-server-line [] zoo.cfg:9"],
    ["equal quorum and election ports", cfg([1, 2], "server.3=zk3:2888:2888"), "error port-collision [] zoo.cfg:8"],
    [
      "equal quorum and election ports in every line",
      file("server.1=a:2888:2888", "server.2=b:2888:2888", "server.3=c:2888:2888"),
      "error port-collision [] zoo.cfg:6 zoo.cfg:7 zoo.cfg:8",
    ],
    [
      "two servers with the same host and port",
      file("server.1=h:1:2", "server.2=h:3:4", "server.3=h:5:2"),
      "error port-collision [] zoo.cfg:6 zoo.cfg:8",
    ],
    [
      "a client port that is every server's quorum port",
      cfg([1, 2, 3]).replace("2181", "2888"),
      "error port-collision [] zoo.cfg:6 zoo.cfg:5",
    ],
    [
      "peerType=observer without an observer line",
      cfg([1, 2, 3], "peerType=observer"),
      "error observer-votes [] zoo.cfg:9",
    ],
    ["no initLimit", cfg([1, 2, 3]).replace("initLimit=10\n", ""), "error setting-missing [] zoo.cfg:3"],
    ["a whitelist with only ruok", cfg([1, 2, 3], "4lw.commands.whitelist=ruok"), "note commands-closed [] zoo.cfg:9"],
    ["a server in no group", cfg([1, 2, 3], "group.1=1:2"), "error groupless [] zoo.cfg:8"],
    [
      "a group whose total weight is 0",
      cfg([1, 2, 3], "group.1=1:2", "group.2=3", "weight.3=0"),
      "warning weightless-group [] zoo.cfg:10",
    ],
  ])("are reported: %s", async (_, text, finding) => {
    expect(await findingsOf({ "zoo.cfg": text })).toEqual([finding]);
  });

  test("the myid file next to a configuration identifies its server", async () => {
    const text = cfg([1, 2, 3], "server.4=zk4:2888:3888:observer");
    expect(await findingsOf({ "zk4/zoo.cfg": text, "zk4/myid": "4\n" })).toEqual([
      "note observer-untold [4] zk4/zoo.cfg:9",
    ]);
    expect(await findingsOf({ "zk1/zoo.cfg": `${text}peerType=observer\n`, "zk1/myid": "1\n" })).toEqual([
      "error observer-votes [1] zk1/zoo.cfg:10 zk1/zoo.cfg:6",
    ]);
  });
});

describe("differences between configurations", () => {
  const all = { "a/zoo.cfg": cfg([1, 2, 3]), "b/zoo.cfg": cfg([1, 2, 3]) };

  test("a member that one file lacks is reported", async () => {
    const { findings } = await diagnoseTexts({ ...all, "c/zoo.cfg": cfg([1, 2]) });
    expect(findings).toMatchObject([{ kind: "members-differ", id: 3, how: "missing", files: ["c/zoo.cfg"] }]);
  });

  test("a member with another role or address in one file is reported", async () => {
    const role = cfg([1, 2], "server.3=zk3:2888:3888:observer");
    const place = cfg([1, 2], "server.3=zk4:2888:3888");
    expect((await diagnoseTexts({ ...all, "c/zoo.cfg": role })).findings[0]).toMatchObject({
      how: "role",
      files: ["c/zoo.cfg"],
    });
    expect((await diagnoseTexts({ ...all, "c/zoo.cfg": place })).findings).toMatchObject([{ how: "address", id: 3 }]);
  });

  test("0.0.0.0 does not count as a different address", async () => {
    const { findings } = await diagnoseTexts({ ...all, "c/zoo.cfg": cfg([1, 2], "server.3=0.0.0.0:2888:3888") });
    expect(findings.map(({ kind, severity }) => ({ kind, severity }))).toEqual([
      { kind: "wildcard-address", severity: "note" },
    ]);
  });

  test("servers on one host must not share a client port", async () => {
    const text = file("server.1=h:1:2", "server.2=h:3:4", "server.3=h:5:6");
    const { findings } = await diagnoseTexts({
      "zoo-1.cfg": text,
      "zoo-2.cfg": text,
      "zoo-3.cfg": text.replace("2181", "9"),
    });
    expect(findings).toMatchObject([{ kind: "port-collision", host: "h", port: 2181, sids: [1, 2] }]);
  });

  test("different versions of a dynamic file are not a disagreement", async () => {
    const version = (number: number, ...ids: readonly number[]) =>
      `${ids.map((id) => `server.${id}=zk${id}:1:2;3`).join("\n")}\nversion=${number}\n`;
    const files = { "zoo.cfg.dynamic.1": version(1, 1, 2, 3), "zoo.cfg.dynamic.2": version(2, 1, 2, 3, 4, 5) };
    expect(await findingsOf(files)).toEqual([]);
  });
});

describe("myid files", () => {
  test("an id that is not a number, not a member or a duplicate is reported", async () => {
    const files = { "zoo.cfg": cfg([1, 2, 3]), "1/myid": "1\n", "2/myid": "one\n", "3/myid": "1\n", "4/myid": "4\n" };
    expect(await findingsOf(files)).toEqual([
      "error duplicate-sid [1] 1/myid:1 3/myid:1",
      "error not-in-list [4] 4/myid:1",
      "error myid-not-number [] 2/myid:1",
    ]);
  });
});

test("a log that repeats its settings is not read as a configuration", () => {
  const log = "2026-11-22 10:00:00,000 [myid:1] - INFO  [main:A@1] - LOOKING\n".repeat(9);
  expect(looksLikeConfig(`${log}server.1=a:1:2\nserver.2=b:1:2\n${log}`)).toBe(false);
  expect(looksLikeConfig(`# a comment\n\n${cfg([1, 2, 3])}`)).toBe(true);
  expect(looksLikeConfig("key=value\n")).toBe(false);
});

test("swapped addresses in one file are not reported as a port collision", async () => {
  const one = cfg([1, 2, 3]);
  const other = one
    .replace("server.1=zk1", "server.1=zk0")
    .replace("server.2=zk2", "server.2=zk1")
    .replace("zk0", "zk2");
  const files = { "1/zoo.cfg": one, "1/myid": "1", "2/zoo.cfg": other, "2/myid": "2" };
  expect((await findingsOf(files)).map((finding) => finding.split(" ")[1])).toEqual(["members-differ"]);
});

test("servers on one host must not share a data folder", async () => {
  const local = (id: number, folder: string) =>
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=${folder}\nclientPort=218${id}\n${[1, 2, 3].map((sid) => `server.${sid}=localhost:${2887 + sid}:${3887 + sid}`).join("\n")}\n`;
  const files = (folder: (id: number) => string) =>
    Object.fromEntries([1, 2, 3].map((id) => [`zoo${id}.cfg`, local(id, folder(id))]));
  expect((await findingsOf(files(() => "/tmp/zk"))).map((one) => one.split(" ")[1])).toEqual(["shared-folder"]);
  expect(await findingsOf(files((id) => `/tmp/zk${id}`))).toEqual([]);
  const copies = Object.fromEntries([1, 2].map((id) => [`zoo${id}.cfg`, local(1, "/tmp/zk")]));
  expect((await findingsOf(copies)).map((one) => one.split(" ")[1])).toEqual(["port-collision", "shared-folder"]);
});

test("two servers with the same address give one finding", async () => {
  const text = cfg([1, 2, 3]).replace("server.3=zk3", "server.3=zk2");
  expect((await findingsOf({ "zoo.cfg": text })).map((one) => one.split(" ")[1])).toEqual(["port-collision"]);
});

test("a tickTime that is given in seconds is reported", async () => {
  const text = cfg([1, 2, 3]).replace("tickTime=2000", "tickTime=2");
  expect(await findingsOf({ "zoo.cfg": text })).toEqual(["error short-ticks [] zoo.cfg:1"]);
});

test("localhost in each server's own line does not put the servers on one host", async () => {
  const own = (id: number) => cfg([1, 2, 3]).replace(`server.${id}=zk${id}`, `server.${id}=localhost`);
  const files = { "zoo-1.cfg": own(1), "zoo-2.cfg": own(2), "zoo-3.cfg": own(3) };
  expect(await findingsOf(files)).toContain("error loopback [1,2,3] zoo-1.cfg:6 zoo-2.cfg:7 zoo-3.cfg:8");
  const { findings } = await diagnoseTexts(files);
  expect(findings.map(({ kind }) => kind)).toEqual(["loopback"]);
  const open = Object.fromEntries(
    Object.entries(files).map(([name, text]) => [name, `${text}quorumListenOnAllIPs=true\n`]),
  );
  expect((await findingsOf(open)).join()).not.toContain("loopback");
});

test("an excerpt of a zoo.cfg may leave settings out", async () => {
  const lines = "dataDir=/data\nclientPort=2181\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
  expect(await findingsOf({ "post.txt": lines })).toEqual([]);
  expect((await findingsOf({ "zoo.cfg": lines })).join()).toContain("setting-missing");
  const { out } = await run(["diagnose", "a"], {
    files: {
      a: `${logOf(1, [0, "Invalid config, exiting abnormally", "Caused by: java.lang.IllegalArgumentException: initLimit is not set"])}\n${lines}`,
    },
  });
  expect(out).toMatch(/^initLimit and syncLimit are not set/);
  expect((await findingsOf({ "post.txt": `tickTime=2000\n${lines}` })).join()).toContain("setting-missing");
});

test("servers that the others do not list are reported together with the differing lists", async () => {
  const looks = logOf(4, [0, "LOOKING"], notificationEntry(1, 5), [170, "Notification time out: 60000 ms"]);
  const files = { "zoo-1.cfg": cfg([1, 2, 3]), "zoo-4.cfg": cfg([1, 2, 3, 4, 5]), "zk4.log": looks };
  expect((await findingsOf(files)).map((finding) => finding.split(" ")[1])).toEqual(["members-differ"]);
});

test("a fault that both a log and a configuration show is reported once, with both lines", async () => {
  const said =
    "Peer type from servers list (PARTICIPANT) doesn't match peerType (OBSERVER). Defaulting to servers list.";
  const { findings } = await diagnoseTexts({
    "zoo-3.cfg": cfg([1, 2, 3], "peerType=observer"),
    "3/myid": "3",
    "zk3.log": logOf(3, [0, said], [1, "LOOKING"]),
  });
  const votes = findings.filter(({ kind }) => kind === "observer-votes");
  expect(votes.map(({ evidence }) => evidence.map(({ file }) => file).sort())).toEqual([
    ["zk3.log", "zoo-3.cfg", "zoo-3.cfg"],
  ]);
});
