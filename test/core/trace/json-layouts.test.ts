/** Tests that a trace is read the same way however other programs or terminals have reformatted its lines. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { property, runs } from "../../support/property-runs.ts";
import { slowTest } from "../../support/tiers.ts";
import { linesOf, ndjson, read, readTraceError, sampleScenario } from "./helpers.ts";

const lines = await linesOf(sampleScenario);
const text = ndjson(lines);
const mapLines = (change: (line: string) => string) => text.trimEnd().split("\n").map(change);

describe("a trace is read the same way in any layout", () => {
  test.each([
    ["on a single line", mapLines((line) => line).join("")],
    ["with a comma after each line", mapLines((line) => `${line},`).join("\n")],
    [
      "with the file name before each line, as grep -H prints it",
      mapLines((line) => `trace.ndjson:${line}`).join("\n"),
    ],
    [
      "with the pod name before each line, as kubectl logs --prefix prints it",
      mapLines((line) => `[pod/zk-0/zookeeper] ${line}`).join("\n"),
    ],
    ["with timestamps from kubectl logs", mapLines((line) => `2026-12-21T04:00:00.000000000Z ${line}`).join("\n")],
    ["in a page that a browser saved", `<html><body><pre style="word-wrap: break-word">${text}</pre></body></html>\n`],
    ["below the command that wrote it", `$ zk-elect simulate --json\n${text}`],
  ])("%s", async (_, laidOut) => {
    expect(await read(laidOut)).toEqual(lines);
  });

  slowTest("a trace wrapped at any width is read in chunks of any size", property, async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 2, max: 300 }), fc.integer({ min: 1, max: 9000 }), async (width, size) => {
        const broken = mapLines((line) => line.replace(new RegExp(`.{${width}}(?=.)`, "gu"), "$&\n")).join("\n");
        const chunks = Array.from({ length: Math.ceil(broken.length / size) }, (_, at) =>
          broken.slice(at * size, (at + 1) * size),
        );
        expect(await read(...chunks)).toEqual(lines);
      }),
      runs(30),
    );
  });
});

test("a missing header and a JSON document of another type each get their own error", async () => {
  const votes = mapLines((line) => line).filter((line) => line.includes('"type":"vote"'));
  expect(await readTraceError(votes.join("\n"))).toMatch(/^1:: the trace is missing its header line/);
  expect(await readTraceError('{"type":"explanation","version":1,"events":[{"t":1}]}')).toBe(
    '1:: this input is JSON of type "explanation", not a trace; to create a trace, run zk-elect simulate --json',
  );
});
