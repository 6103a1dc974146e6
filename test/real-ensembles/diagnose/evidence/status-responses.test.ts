import { expect, test } from "vitest";
import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { readRefusedCommands } from "../../../../src/real-ensembles/diagnose/evidence/refused-commands.ts";
import { assignResponsesToServers } from "../../../../src/real-ensembles/diagnose/evidence/response-owners.ts";
import { readStatusResponses } from "../../../../src/real-ensembles/diagnose/evidence/status-output.ts";
import { readConfigFile } from "../../../../src/real-ensembles/diagnose/evidence/zoo-cfg.ts";
import { on, paste } from "./paste.ts";

const ask = (host: string, port = 2181) => `$ echo srvr | nc ${host} ${port}`;
const leader = "Mode: leader";
const follower = "Mode: follower";
const refused = "nc: Connection refused";
const failed = "Error contacting service. It is probably not running.";
const session = (host: string) => `Session establishment complete on server ${host}:2181, id = 0x1`;
const using = (folder: string) => `Using config: ${folder}/zoo.cfg`;

test.each<[string, string[], string[]]>([
  ["a later response", [ask("a"), refused, ask("a"), leader], ["a leader"]],
  ["a later refusal", [ask("a"), leader, ask("a"), refused], ["a leader", "a unreachable"]],
  [
    "another port or host",
    [ask("a", 2182), refused, ask("a"), leader, ask("b", 2182), follower],
    ["a unreachable", "a leader", "b follower"],
  ],
  ["unnamed hosts", [refused, leader, follower, leader], ["? unreachable", "? leader", "? follower", "? leader"]],
  ["two ports", [ask("a"), leader, ask("a", 2182), follower], ["a:2181 leader", "a:2182 follower"]],
  ["two folders", [using("zk1"), failed, using("zk2"), leader, using("zk1"), follower], ["? leader", "? follower"]],
  ["imok", [ask("a"), leader, ask("a"), "imok"], ["a leader", "a alive"]],
  [
    "a promotion",
    [ask("a"), leader, ask("b"), follower, ask("c"), follower, ask("b"), leader, ask("d"), leader],
    ["c follower", "b leader", "d leader"],
  ],
  ["a later local session", [failed, refused, leader, session("zk2"), session("localhost")], ["? leader"]],
  ["an earlier or remote session", [session("localhost"), failed, session("zk2")], ["? not-serving"]],
  ["a local session after a remote check", [ask("a"), refused, session("localhost")], ["a unreachable"]],
  ["silence", [ask("a"), " ", ask("localhost"), ask("b"), leader, ask("c"), ""], ["a unreachable", "b leader"]],
  [
    "a loop with too few responses",
    ["$ for h in a1 a2; do ssh $h status; done", leader, "$ status", follower],
    ["? leader", "? follower"],
  ],
])("a response counts until a later one contradicts it: %s", (_, lines, expected) => {
  expect(readStatusResponses(paste(...lines)).map(({ host = "?", mode }) => `${host} ${mode}`)).toEqual(expected);
});

test("a server's output begins where the host or the configuration changes", () => {
  const text = paste(
    "text",
    on("a", "ls"),
    using("zk1"),
    on("a", "status"),
    using("zk1"),
    leader,
    using("zk2"),
    follower,
    on("b", "ls"),
    using("zk3"),
    follower,
  );
  expect(readStatusResponses(text).map(({ since }) => since)).toEqual([2, 7, 9]);
});

test("each response has its own details", () => {
  const text = paste(
    "zk1: Zookeeper version: 3.8.4",
    "Zxid: 0x5",
    `zk1: ${leader}`,
    "Node count: 7",
    "text",
    ask("zk2"),
    follower,
  );
  expect(readStatusResponses(text)).toMatchObject([
    { sid: 1, zxid: "0x5", port: null, nodes: { count: 7 } },
    { sid: 2, zxid: null, port: 2181, nodes: null, synced: null, voters: null, leader: null, command: null },
  ]);
});

test("each entry of a status list is quoted by its host line", () => {
  const text = paste(
    '{"zkHost": "zk1:2181", "errors": null, "details": [',
    '{"host": "zk1:2181", "zk_server_state": "leader"},',
    '{"host": "zk2", "ok": false},',
    '{"host": "zk3", "ok": true}, {"ok": false}]}',
  );
  expect(readStatusResponses(text)).toMatchObject([
    { sid: 1, host: "zk1", mode: "leader", evidence: { line: 2 } },
    { sid: 2, mode: "unreachable", evidence: { line: 3 } },
  ]);
});

test.each<[Record<string, string>, (number | undefined)[]]>([
  [{ "a.txt": ask("alpha") }, [7]],
  [{ "zk1.txt": ask("10.0.0.3") }, [8]],
  [{ "10.0.0.3.txt": "", "of-beta.txt": "" }, [8, 9]],
  [{ "10.0.0.31.txt": "", "110.0.0.3.txt": "", "beta-10.0.0.3.txt": "" }, [undefined, undefined, undefined]],
  [{ "zk0.txt": "", "zk1.txt": "", "zk2.txt": ask("zoo5") }, [1, 2, 5]],
  [{ a: ask("zk0"), b: ask("zk1"), c: "$ kubectl exec zk-2 -- zkServer.sh status" }, [1, 2, 3]],
])("a listed host outranks a numbered name: the responses in %j are from %j", (files, sids) => {
  const config = readConfigFile(
    "zoo.cfg",
    "server.7=alpha.lan:2888:3888\nserver.8=10.0.0.3:2888:3888\nserver.9=beta:2888:3888",
  );
  const responses = Object.entries(files).flatMap(([file, command]) =>
    readStatusResponses(new Document(file, `${command}\n${follower}`)),
  );
  expect(assignResponsesToServers(responses, [config]).map(({ sid }) => sid)).toEqual(sids);
});

test("a monitoring tool's refusal must name a command and the whitelist", () => {
  const others = [
    "mntr is not executed because it is not in the whitelist.",
    "mntr not allowed",
    "whitelist=mntr",
    "not in whitelist",
  ];
  expect(readRefusedCommands(paste("zk1:2181: mntr, ruok not in whitelist", ...others))).toMatchObject([
    { host: "zk1", commands: ["mntr", "ruok"] },
  ]);
});
