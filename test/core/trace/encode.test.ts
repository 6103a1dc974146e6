import { expect, test } from "vitest";
import { encodeDocument, encodeLine, toJson, zxidsToHex } from "../../../src/core/trace/format/encode-as-ndjson.ts";
import { traceJsonSchema } from "../../../src/core/trace/format/json-schema.ts";
import { zookeeperSchemas } from "../../../src/core/trace/format/zookeeper-schemas.ts";
import { read } from "./helpers.ts";
import { state, tell } from "./story.ts";

test.each([
  [
    { type: "vote", vote: 2, last: 10n },
    { vote: 2, last: "0xa" },
  ],
  [{ type: "decide", last: 10n }, { last: "0xa" }],
  [{ type: "send", vote: { term: 2 } }, { vote: { term: 2 } }],
  [{ type: "log", ranges: [null, [1, 10n]] }, { ranges: [null, [1, "0xa"]] }],
  [{ type: "phase", detail: { leader: 1, from: 10n } }, { detail: { leader: 1, from: "0xa" } }],
])("an event of any protocol has its zxids in hexadecimal: %o", (fields, expected) => {
  expect(toJson({ t: 0, ...fields })).toEqual({ type: fields.type, t: 0, ...expected });
});

test("a value without zxids is not copied", () => {
  const value = { servers: [{ sid: 1, leader: null }] };
  expect(zxidsToHex(value)).toBe(value);
});

test("a document has its zxids in hexadecimal, and its control characters escaped", () => {
  expect(encodeDocument({ sid: 10, zxid: 10n, title: "\u009b" })).toBe(
    '{\n  "sid": 10,\n  "zxid": "0xa",\n  "title": "\\u009b"\n}\n',
  );
});

test("a header's control characters are escaped, and a stored trace's secrets are masked when it is read", async () => {
  const ending = { electionEpoch: 0, rounds: 0, notifications: 0, servers: [] };
  const crash = state(1, "DOWN", "crash", { detail: "password=hunter2", inferred: true });
  const { header, events, result } = tell(
    { cluster: { title: "\u009b password=hunter2" }, result: ending },
    crash,
  ).trace;
  const text = [header, ...events, result ?? header].map(encodeLine).join("");
  expect(text).not.toContain("\u009b");
  expect(await read(text)).toMatchObject([
    { cluster: { title: "\u009b password=***" } },
    { detail: "password=***" },
    {},
  ]);
});

test("the JSON Schema describes the shared lines and ZooKeeper's, each in its own words", async () => {
  const { anyOf } = (await traceJsonSchema(zookeeperSchemas)) as {
    anyOf: { description?: string; properties: { type: { const: string } } }[];
  };
  expect(anyOf.filter((line) => line.properties.type.const === "state").map(({ description }) => description)).toEqual([
    expect.stringMatching(/^Other protocols: /),
    "A server changes its state.",
  ]);
});
