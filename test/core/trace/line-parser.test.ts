import { expect, test, vi } from "vitest";
import { lineSchemas } from "../../../src/core/trace/format/schema.ts";
import { zookeeperSchemas } from "../../../src/core/trace/format/zookeeper-schemas.ts";
import { LineParser } from "../../../src/core/trace/read/line-parser.ts";

const schemas = lineSchemas(zookeeperSchemas);
const parser = new LineParser(schemas);
const parseText = (text: string, using = parser) => using.parse({ text, line: 1, isUnterminated: false }, false);
const parse = (line: object, using = parser) => parseText(JSON.stringify(line), using);

const server = { sid: 1, zxid: "0x0", epoch: 0, electionEpoch: 0, role: "participant" };
const header = { type: "trace", version: 1, source: "log", protocol: "zookeeper", cluster: { servers: [server] } };
const vote = { leader: 1, zxid: "0x0", peerEpoch: 0 };
const notification = { t: 0, sid: 1, electionEpoch: 1, round: 1, vote, state: "LOOKING" };
const result = { type: "result", leader: null, electionEpoch: 0, rounds: 0, notifications: 0, t: 0 };
const settled = { type: "settled", t: 0, leader: null };

test.each<[string, (flag: boolean) => object]>([
  ["damaged", (damaged) => ({ ...header, cluster: { servers: [{ ...server, damaged }] } })],
  ["lacksRoles", (lacksRoles) => ({ ...header, logs: { files: [], lacksRoles } })],
  ["claimed", (claimed) => ({ type: "receive", ...notification, from: 2, outcome: "kept", by: "sid", claimed })],
  [
    "inferred",
    (inferred) => ({ ...result, servers: [{ ...notification, ...vote, currentEpoch: 0, acceptedEpoch: 0, inferred }] }),
  ],
])("the flag %s is true or absent", (name, lineWith) => {
  expect(parse(lineWith(true))).toBeDefined();
  expect(() => parse(lineWith(false))).toThrow(expect.objectContaining({ path: expect.stringContaining(name) }));
});

test("the flag member is false or absent", () => {
  const headerWith = (member: boolean) => ({ ...header, cluster: { servers: [{ ...server, member }] } });
  expect(parse(headerWith(false))).toBeDefined();
  expect(() => parse(headerWith(true))).toThrow(expect.objectContaining({ path: "cluster.servers[0].member" }));
});

test("a line keeps the order of its fields at every depth, and loses one that could change a prototype", () => {
  const text =
    '{"heard":[{"epoch":1,"sid":2}],"was":0,"epoch":1,"file":"acceptedEpoch","leader":1,"sid":1,"t":0,"type":"epoch"}';
  expect(JSON.stringify(parseText(text))).toBe(text);
  expect(Object.keys(parse({ constructor: 1, ...settled }) ?? {})).toEqual(["type", "t", "leader"]);
});

test("a field of a later version is passed on as it is, even if it is called detail", () => {
  const state = { type: "state", t: 0, sid: 1, electionEpoch: 1, from: "DOWN", to: "LOOKING", reason: "start" };
  for (const line of [state, { ...settled, detail: "password=hunter2" }]) expect(parse(line)).toStrictEqual(line);
});

test("an error masks a secret in the text that it quotes", () => {
  expect(() => parse({ ...settled, t: "password=hunter2" })).toThrow('found "password=***"');
});

test("a line that is nested too deeply is refused", () => {
  const line = { ...settled, comment: JSON.parse("[".repeat(64) + "]".repeat(64)) };
  expect(() => parse(line)).toThrow(expect.objectContaining({ fault: ["deepJson", 64] }));
});

test("with fast validation, only a line with an unknown field is parsed a second time", async () => {
  const fast = new LineParser(new Map([...schemas].filter(([type]) => type === "settled")));
  await fast.enableFastValidation();
  const counts = [settled, { ...settled, comment: 1 }].map((line) => {
    const parseJson = vi.spyOn(JSON, "parse");
    parse(line, fast);
    const count = parseJson.mock.calls.length;
    parseJson.mockRestore();
    return count;
  });
  expect(counts).toEqual([1, 2]);
});
