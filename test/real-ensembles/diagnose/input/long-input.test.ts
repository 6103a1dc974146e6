import { expect, test } from "vitest";
import { TailBuffer } from "../../../../src/real-ensembles/diagnose/evidence/server-log/tail-buffer.ts";
import { decodeAllText, readFileHead } from "../../../../src/real-ensembles/diagnose/input/peek.ts";
import { stripTrailingComment } from "../../../../src/real-ensembles/diagnose/parse/java-properties-quirks.ts";
import { maxRun, shortenLongRuns } from "../../../../src/real-ensembles/logs/long-words.ts";
import { LineScanner } from "../../../../src/real-ensembles/logs/read/line-scanner.ts";
import { toSearchableUtf8 } from "../../../../src/real-ensembles/logs/repair/convert-to-utf8.ts";
import { sampleEach } from "../../../support/tiers.ts";

async function* chunksOf(text: string) {
  yield Buffer.from(text);
}

test.each([" ", "1", "a", ".", "/", ","])("no reader gets a run of %j that is longer than the limit", async (unit) => {
  const text = `dataDir= ${unit.repeat(20_000)} x\nclientPort=2181\n`;
  const tail = new TailBuffer();
  const texts = [await decodeAllText(tail.watch(chunksOf(text))), (await readFileHead(chunksOf(text))).head, tail.text];
  const finder = new LineScanner(
    ["dataDir=", "clientPort"],
    (line) => texts.push(line.text()),
    () => {},
  );
  finder.push(Buffer.from(text));
  finder.end();
  const line = `dataDir= ${unit.repeat(unit === " " ? maxRun - 2 : maxRun)} x`;
  const whole = `${line}\nclientPort=2181\n`;
  expect(texts).toEqual([whole, whole, whole, line, "clientPort=2181"]);
});

test("a file that arrives at once, as from a zip, is read in pieces of 1 MiB", async () => {
  const lengths: number[] = [];
  for await (const piece of toSearchableUtf8(chunksOf("\n".repeat(2 ** 21 + 5)))) lengths.push(piece.length);
  expect(lengths).toEqual([2 ** 20, 2 ** 20, 5]);
});

test("long lists, command lines and JSON objects are kept whole", () => {
  const hosts = Array.from({ length: 1000 }, (_, at) => `zk${at}:2888:3888`);
  const text = [hosts.join(";"), hosts.join(","), hosts.join(" "), JSON.stringify({ hosts })].join("\n");
  expect(shortenLongRuns(text)).toBe(text);
});

test("a comment is found after a long run of spaces or digits", () => {
  expect(stripTrailingComment(`10${" ".repeat(60_000)}# ticks`)).toBe("10");
  expect(stripTrailingComment(`${"1".repeat(60_000)}#ticks`)).toBe("1".repeat(60_000));
  expect(stripTrailingComment("/data1#2")).toBe("/data1#2");
});

sampleEach(["\n", "\r\n", "\r"])(
  "only 30,000 lines that end with %j classify a file, and none is lost",
  async (end) => {
    const text = end.repeat(400_000);
    const { head, allBytes: rest } = await readFileHead(chunksOf(text));
    expect(head.length).toBe(30_000 * end.length);
    expect((await decodeAllText(rest)).length).toBe(text.length);
  },
);
