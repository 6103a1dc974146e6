/** Tests that an error in a trace is reported with its line number and the path of the field. */
import { describe, expect, test } from "vitest";
import { toJson } from "../../../src/core/trace/format/encode-as-ndjson.ts";
import { linesOf, ndjson, readTraceError, sampleScenario } from "./helpers.ts";

const lines = await linesOf(sampleScenario);
const text = ndjson(lines);
const textLines = text.trimEnd().split("\n");
const count = textLines.length;

/** Returns the number of the first trace line of the given type. */
const lineOf = (type: string): number => lines.findIndex((line) => line.type === type) + 1;

/** Returns the trace's text with `from` replaced by `to` in the first line of the given type. */
function replaceInLine(type: string, from: string | RegExp, to: string): string {
  const at = lineOf(type) - 1;
  const line = textLines[at]?.replace(from, to) ?? "";
  expect(line).not.toBe(textLines[at]);
  return textLines.with(at, line).join("\n");
}

test("a step with two actions is refused, so that none of them is left out", async () => {
  const edited = replaceInLine("step", '"action":{', '"action":{"heal":true,');
  expect(await readTraceError(edited)).toMatch(
    new RegExp(`^${lineOf("step")}:action: this step has more than one action`),
  );
});

describe("a truncated trace", () => {
  test("truncation in the middle of a line is reported at that line", async () => {
    for (const line of [2, lineOf("vote"), lineOf("receive"), count]) {
      const whole = textLines.slice(0, line - 1).join("\n");
      const half = textLines[line - 1]?.slice(0, 20);
      expect(await readTraceError(`${whole}\n${half}`)).toMatch(
        new RegExp(`^${line}:: this line is not JSON, or is cut short`),
      );
    }
  });

  test("truncation in the header is reported at line 1", async () => {
    expect(await readTraceError(text.slice(0, 60))).toMatch(/^1:: /);
  });

  test("truncation after a line is reported after that line", async () => {
    for (const line of [1, 2, count - 1]) {
      expect(await readTraceError(`${textLines.slice(0, line).join("\n")}\n`)).toMatch(
        new RegExp(
          `^${line}:: the trace is cut short after this line; a complete trace ends with a line of type "result"`,
        ),
      );
    }
  });

  test("truncation anywhere in an array is reported", async () => {
    const array = JSON.stringify(lines.map(toJson), null, 2);
    for (const end of [1, 2, 40, 2000, array.length - 20, array.length - 4, array.length - 1]) {
      expect(await readTraceError(array.slice(0, end)), `the first ${end} characters`).not.toBe("");
    }
    expect(await readTraceError(`[${textLines.join(",\n")}`)).toMatch(new RegExp(`^${count}:: .*cut short`));
  });
});

describe("input that is not a trace", () => {
  test.each([
    ["empty input", "", /^1:: the trace is empty/],
    ["blank lines", "\n \n", /^1:: the trace is empty/],
    ["an empty array", "[]", /^1:: the trace is empty/],
    ["JSON of another kind", '{"servers":[{"sid":1}]}\n', /^1:: this input is not a trace/],
    ["an array of other objects", '[{"a":1},{"b":2}]', /^1:: this input is not a trace/],
    ["an array of numbers", "[1,2]", /^1:: this input is not a trace/],
    [
      "an object that only holds a header",
      `{"type":"weather","of":${textLines[0]}}\n`,
      /^1:: this input is not a trace/,
    ],
    ["YAML", "servers: 5\n", /^1:: this input is not a trace/],
    ["an event without a header", `${textLines[1]}\n`, /^1:: the trace is missing its header line/],
  ])("is rejected: %s", async (_, input, expected) => {
    expect(await readTraceError(input)).toMatch(expected);
  });

  test.each(["null", "1", '"type"', "{}", '{"type":1}'])("the line %s has no type", async (line) => {
    expect(await readTraceError(textLines.with(1, line).join("\n"))).toMatch(/^2:type: /);
  });

  test("a header of another version is rejected", async () => {
    expect(await readTraceError(replaceInLine("trace", '"version":1', '"version":2'))).toMatch(
      /^1:version: expected 1, found 2/,
    );
  });

  test("a second header, as in two concatenated traces, is rejected", async () => {
    expect(await readTraceError([textLines[0], ...textLines].join("\n"))).toMatch(
      /^2:: a second trace begins on this line/,
    );
  });

  test("anything after the result is rejected", async () => {
    expect(await readTraceError(`${text}${textLines[1]}\n`)).toMatch(
      new RegExp(`^${count + 1}:: the trace continues after its "result" line`),
    );
    expect(await readTraceError(`${text}what?\n`)).toMatch(new RegExp(`^${count + 1}:: this line is not JSON`));
    expect(await readTraceError(`[${textLines.join(",")}] more`)).toMatch(/^1:: this line is not JSON/);
  });
});

describe("an invalid field", () => {
  test.each<[string, string, string | RegExp, string, string]>([
    [
      "a zxid in upper case",
      "vote",
      '"zxid":"0x8"',
      '"zxid":"0xA"',
      "vote.zxid: expected a lower-case hexadecimal zxid",
    ],
    [
      "a zxid of more than 64 bits",
      "vote",
      '"zxid":"0x8"',
      '"zxid":"0x10000000000000000"',
      "vote.zxid: expected a lower-case hexadecimal zxid",
    ],
    ["a zxid that is a number", "vote", '"zxid":"0x8"', '"zxid":8', "vote.zxid: expected string, found 8"],
    ["a missing zxid", "vote", '"zxid":"0x8",', "", "vote.zxid: this field is missing"],
    ["a sid that is a string", "receive", /"sid":\d/, '"sid":"1"', 'sid: expected number, found "1"'],
    ["a negative sid", "send", /"to":\d/, '"to":-1', "to: expected a number of 0 or more, found -1"],
    ["a round that is a fraction", "send", /"round":\d/, '"round":1.5', "round: expected an integer, found 1.5"],
    ["a state that does not exist", "state", '"to":"DOWN"', '"to":"ASLEEP"', "to: expected "],
    ["an outcome that does not exist", "receive", /"outcome":"\w+"/, '"outcome":"liked"', "outcome: expected "],
    [
      "supporters that are not a list",
      "tally",
      /"supporters":\[[\d,]+\]/,
      '"supporters":2',
      "supporters: expected Array, found 2",
    ],
    [
      "a supporter that is not a sid",
      "decide",
      /"supporters":\[\d/,
      '"supporters":[null',
      "supporters[0]: expected number, found null",
    ],
    ["a missing type", "vote", '"type":"vote",', "", "type: expected an object with a type"],
    ["a missing time", "timeout", /"t":\d+,/, "", "t: this field is missing"],
  ])("is reported with its line and path: %s", async (_, type, from, to, expected) => {
    expect(await readTraceError(replaceInLine(type, from, to))).toContain(`${lineOf(type)}:${expected}`);
  });

  test("an invalid nested field in the header or the result is reported", async () => {
    expect(await readTraceError(replaceInLine("trace", '"zxid":"0x8"', '"zxid":"8"'))).toMatch(
      /^1:cluster\.servers\[0\]\.zxid: /,
    );
    expect(await readTraceError(replaceInLine("trace", /"servers":\[.*\]/, '"servers":[]'))).toMatch(
      /^1:cluster\.servers: /,
    );
    const result = replaceInLine("result", /("sid":2,.*?"peerEpoch":)\d+/, "$1null");
    expect(await readTraceError(result)).toMatch(new RegExp(`^${count}:servers\\[1\\]\\.peerEpoch: `));
  });

  test("an invalid array element is reported at the line on which it begins", async () => {
    const array = `[\n${replaceInLine("vote", '"zxid":"0x8"', '"zxid":8').replaceAll("\n", ",\n")}\n]`;
    expect(await readTraceError(array)).toMatch(new RegExp(`^${lineOf("vote") + 1}:vote.zxid: `));
  });
});
