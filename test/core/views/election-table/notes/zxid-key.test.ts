/** How a zxid is written, and where each form is explained. */
import { describe, expect, test } from "vitest";
import { messages } from "../../../../../src/core/messages/election-table.en.ts";
import { ZxidKey } from "../../../../../src/core/views/election-table/notes/zxid-key.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { otherWrite, start, withZxids, wording, write } from "../note-scripts.ts";

async function print(command: string, columns = 80): Promise<string> {
  return (await run([...command.split(" "), "--no-color"], { columns })).out;
}

async function printFlat(command: string, columns?: number): Promise<string> {
  return (await print(command, columns)).replace(/\s+/g, " ");
}

const articles = "--servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3,5";
const mixed = "--servers 3 --leader 3 --zxid 5 --fail 3 --fail 1 --restart 1";
const laterWrite = "--servers 5 --zxid 100,102,101,102,99 --leader 4 --fail 4 --write 1 --restart 4";

test("failing the new leader keeps the articles' votes, header and notes", async () => {
  const [before, after] = [await print(`simulate ${articles}`), await print(`simulate ${articles} --fail 2`)];
  expect(after.split("\n").slice(1, 4)).toEqual(before.split("\n").slice(1, 4));
  const text = after.replace(/\s+/g, " ");
  expect(text).toContain("round 1 (1, 8) (2, 8) down (4, 7) down");
  expect(text).toContain("zxid 8 2. S2 fails");
  expect(text).toContain("S4 lacked the write with zxid 8 and got it from S2.");
  expect(text).not.toMatch(/\d:\d/);
});

describe("a new form of zxid is explained once", () => {
  const undecided = "--servers 3 --leader 3 --zxid 5 --fail 3 --fail 1";

  test("in the step of the table that first shows it", async () => {
    const text = await printFlat(`simulate ${laterWrite}`);
    expect(text).toContain(
      "Step 2 The zxid 1:1 is write 1 of epoch 1; each new leader begins an epoch. A zxid without a colon is from an earlier epoch, so it is lower.",
    );
    expect(text.match(/The zxid/g)).toHaveLength(1);
    expect(text).not.toContain("same epoch");
  });

  test("after the item of explain that first shows it", async () => {
    expect(await printFlat(`explain ${laterWrite}`)).toMatch(
      /^(?:(?!\d:\d).)* zxid 1:1 [^.]*\. The zxid 1:1 is write 1/,
    );
    const text = await printFlat(`explain ${undecided}`);
    expect(text).toMatch(/\(2, 1:0\)\. S2 stays LOOKING: [^.]*\. The zxid 1:0 is the start of epoch 1, not a write\./);
    expect(text.match(/not a write/g)).toHaveLength(1);
  });

  test.each([
    ["1:8,1:8,1:7", "The zxid 1:8 is write 8 of epoch 1."],
    ["0x500000012,0x500000015,0x400000020", "The zxid 5:21 is write 21 of epoch 5. In hex, 5:18 is 0x500000012"],
    ["0x200000000,0x200000000,0x200000000", "The zxid 2:0 marks the start of epoch 2; it is not a write."],
  ])("in the header, if the user typed %s", async (zxids, sentence) => {
    const [header = "", ...rest] = (await print(`simulate --servers 3 --zxid ${zxids}`)).split("\n\n");
    expect(header.replace(/\s+/g, " ")).toContain(sentence);
    expect(rest.join()).not.toContain("The zxid");
  });

  test("in the legend of a slide", async () => {
    const svg = await print(`simulate ${undecided} --format svg`);
    expect(svg.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ")).toContain("The zxid 1:0 is the start of epoch 1");
  });
});

sampleEach([
  ["simulate", "higher zxid (1:0 is from a later epoch than 5)"],
  ["simulate --lang zh", "zxid 更大（1:0 所在的 epoch 比 5 的新）"],
  ["simulate --format svg", ">newer zxid<"],
  ["simulate --messages", "zxid 1:0 is newer than 5"],
  ["explain", "lower zxid (5 is from an earlier epoch than 1:0)"],
  ["explain --full", "zxid 1:0 is from a later epoch than 5"],
  ["explain --why-not 1", "lower zxid (5 is from an earlier epoch than 1:0)"],
])("%s compares a bare zxid with one that has a colon in words", async (command, words) => {
  const text = await printFlat(`${command} ${mixed}`, 200);
  expect(text).toContain(words);
  expect(text).not.toMatch(/1:0 (>|&gt;) 5|5 (<|&lt;) 1:0/);
});

test.each([
  ["en", "newer zxid"],
  ["zh-CN", "zxid 较新"],
])("the words on a slide's arrow are large enough to read, in %s", async (language, label) => {
  const flags = "--servers 5 --zxid 123 --leader 5 --fail 5,1 --fail 2 --restart 1,2";
  const svg = await print(`simulate ${flags} --format svg --lang ${language}`);
  const sizes = [...svg.matchAll(new RegExp(`font-size="([\\d.]+)"[^>]*>${label}<`, "g"))].map(([, size]) =>
    Number(size),
  );
  expect(sizes).toHaveLength(2);
  expect(Math.min(...sizes)).toBeGreaterThan(12);
});

describe("cells omit the epoch", () => {
  test("with a key, if only that leaves room for the votes", async () => {
    const text = await printFlat("simulate far-behind");
    expect(text).toContain("In the cells below, zxids omit their epoch: 2000 is 1:2000.");
    expect(text).toContain("round 1 (1, 2000) (2, 2000) (3, 2000) (4, 8) (5, 1900)");
    expect(await printFlat("simulate far-behind", 120)).toContain("round 1 (1, 1:2000) (2, 1:2000)");
  });

  test("also if the followers must be abbreviated, as in Chinese", async () => {
    const text = await printFlat("simulate far-behind --lang zh-CN");
    expect(text).toContain("2000 即 1:2000");
    expect(text).toContain("(1,2000) (2,2000) (3,2000) (4,8) (5,1900)");
  });

  test("with an example of each epoch", async () => {
    const text = await printFlat("simulate --servers 5 --zxid 2:2000,2:2000,2:2000,1:8,2:1900");
    expect(text).toContain("zxids omit their epoch: 2000 is 2:2000 and 8 is 1:8.");
  });

  test("never if the counters suggest the wrong order", async () => {
    const text = await printFlat("simulate --servers 5 --zxid 2:2000,2:2000,2:2000,1:3000,2:1900");
    expect(text).toContain("zxid 2:2000 2:2000 2:2000 1:3000 2:1900");
    expect(text).not.toContain("omit");
  });
});

test.each<[string, bigint[], bigint[][], string[]]>([
  ["a write", [0n], [[write], [otherWrite]], [messages.split(1, 8)]],
  ["the start of an epoch", [0n], [[start], [write, start]], [messages.epochStart(2, "leader-and-joiners")]],
  [
    "a write, and then a start",
    [0n],
    [[write], [start]],
    [messages.split(1, 8), messages.epochStart(2, "leader-and-joiners")],
  ],
  ["a write beside a bare zxid", [7n], [[7n], [write]], [messages.split(1, 8), messages.bareZxid]],
  ["a given write", [write], [[otherWrite]], [messages.givenWrite(1, 8)]],
  ["a given start", [start], [[start]], [messages.split(2, 0)]],
])("the key explains each form of zxid once: %s", (_, given, shown, sentences) => {
  const key = new ZxidKey(withZxids(...given), wording);
  expect([...key.describeGiven(), ...shown.flatMap((zxids) => key.describeNew(zxids))]).toEqual(sentences);
});
