import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { readJson } from "../../../src/core/formats/json.ts";
import { scenarioAdvice } from "../scenario/field-advice.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

/** Invalid JSON texts, each with its expected error. */
const broken: [string, string][] = [
  ['{"servers": 3\n "leader": 1}', '2:2: not valid JSON: expected "," or "}", found "leader"'],
  ['{"servers": 3', '1:14: not valid JSON: expected "," or "}", found the end of the text'],
  ["{servers: 3}", '1:2: not valid JSON: expected a field name in double quotes, found "servers"'],
  ['{"servers" 3}', '1:12: not valid JSON: expected ":", found "3"'],
  ['{"servers": }', '1:13: not valid JSON: expected a value, found "}"'],
  ['{"servers": [1 2]}', '1:16: not valid JSON: expected "," or "]", found "2"'],
  ['{"servers": 03}', '1:14: not valid JSON: expected "," or "}", found "3"'],
  ['{"servers": 3} x', '1:16: not valid JSON: expected the end of the text, found "x"'],
  ['{"title": "a\\x"}', "1:11: not valid JSON: a string is unterminated or has an invalid escape"],
  [
    '{"title": "Five servers lose their leader and one follower,\n "servers": 5}',
    "1:11: not valid JSON: a string is unterminated or has an invalid escape",
  ],
  [`{"a": ${"[".repeat(100)}`, "1:71: not valid JSON: more than 64 levels deep"],
];

describe("problems in JSON", () => {
  test.each(broken)("%s is rejected", async (text, problem) => {
    expect(await problemsOf(text, "c.json")).toEqual([`c.json:${problem}`]);
  });

  test("an integer that other programs would round is refused, as it was written", async () => {
    const text = '{"servers": [\n {"sid": 1, "zxid": 9007199254740993},\n {"sid": 9007199254740993}\n]}';
    expect(await problemsOf(text, "-")).toEqual([
      '-:2:21: servers[0].zxid: 9007199254740993 loses precision as a number; write it as a string, "0x20000000000001"',
      "-:3:10: servers[1].sid: expected a server id (an integer from 0 to 9007199254740991), found 9007199254740993",
    ]);
  });

  test("a zxid that exceeds 64 bits, or is inexact with an exponent, is rejected", async () => {
    const text = '{"servers": [{"sid": 1, "zxid": 18446744073709551616}, {"sid": 2, "zxid": 1e17}]}';
    expect(await problemsOf(text, "c.json")).toEqual([
      "c.json:1:33: servers[0].zxid: 18446744073709551616 does not fit in 64 bits (0x0 to 0xffffffffffffffff)",
      'c.json:1:75: servers[1].zxid: 100000000000000000 loses precision as a number; write it as a string, "0x16345785d8a0000"',
    ]);
  });

  test("validation errors have a line and a column", async () => {
    const text = '{\n  "servers": [\n    { "sid": 1, "zxidd": 8 },\n    { "sid": "two" }\n  ],\n  "leader": 4\n}';
    expect(await problemsOf(text, "c.json")).toEqual([
      'c.json:3:17: servers[0]: unknown field "zxidd"; did you mean zxid?',
      'c.json:4:14: servers[1].sid: expected a server id (an integer from 0 to 9007199254740991), found "two"',
    ]);
  });

  test("a duplicate key is rejected, although JSON.parse accepts it", async () => {
    expect(await problemsOf('{"servers": 3,\n "servers": 4}', "c.json")).toEqual([
      'c.json:2:2: field "servers" is given twice',
    ]);
  });

  test("names from Object.prototype get no special treatment", async () => {
    expect(await problemsOf('{"servers": 3, "toString": 1}', "c.json")).toEqual([
      `c.json:1:16: unknown field "toString"; ${scenarioAdvice}`,
    ]);
    expect(await problemsOf('{"__proto__": {"servers": 3}}', "c.json")).toEqual([
      'c.json:1:1: expected a scenario such as {"zxids": [8, 8, 7], "fail": [2]}, found an object with the field "__proto__"',
    ]);
  });

  test("escapes, numbers and whitespace are parsed as in JSON.parse", async () => {
    const text = ' {\t"title" : "\\u4e09\\n\\"x\\"" ,\r\n "servers":3e0, "network":{"loss":-0.0,"latency":[1,2E1]} } ';
    const cluster = await read(text, "c.json");
    expect(cluster.title).toBe('三 "x"');
    expect(cluster.servers).toHaveLength(3);
    expect(cluster.network).toEqual({ latency: { min: 1, max: 20 }, loss: 0, seed: 1 });
  });
});

/** Converts bigints to rounded numbers, for comparison with JSON.parse. */
const roundBigints = (value: unknown): unknown => {
  if (typeof value === "bigint") return Number(value);
  if (Array.isArray(value)) return value.map(roundBigints);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, roundBigints(item)]));
};

test("any JSON parses as in JSON.parse, also with comments and trailing commas", async () => {
  const blank = fc.constantFrom("", " ", "\n", "\t\r\n", "/* , ] */", "// }\n");
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 4 }), fc.nat(3), blank, fc.boolean(), (value, indent, between, isSpare) => {
      const plain = JSON.stringify(value, null, indent);
      // Do not insert anything inside strings.
      const text = plain.replace(/"(?:[^"\\]|\\.)*"|[,[{:\]}]/g, (part) => {
        if (part.startsWith('"')) return part;
        return `${between}${part}${between}`;
      });
      const spare = isSpare ? text.replace(/([\d"])(\s*[\]}]\s*)$/, "$1,$2") : text;
      expect(roundBigints(readJson(spare).data)).toEqual(roundBigints(JSON.parse(plain)));
    }),
  );
});
