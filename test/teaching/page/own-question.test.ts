import * as fc from "fast-check";
import { expect, test } from "vitest";
import { pageMessagesOf } from "../../../src/teaching/html-export/translations.ts";
import { formatAddress, parseAddress } from "../../../src/teaching/page/address.ts";
import {
  addressOfQuestion,
  type Entry,
  type OwnQuestion,
  questionIn,
  roles,
  withEntry,
} from "../../../src/teaching/page/question/question.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleRuns } from "../../support/tiers.ts";
import { engine } from "./engine.ts";

const read = (link: string) => engine.readQuestion(questionIn(parseAddress(link)));

/** Fills in the form from the top, as a user does. */
function enter(entries: readonly Entry[], isInTurn: boolean): OwnQuestion {
  const empty = { ...questionIn({}), count: entries.length, isInTurn };
  return entries.reduce((question, entry, at) => withEntry(question, at + 1, entry), empty);
}

const notations = [
  [""],
  ["7", "8", "8", "9", " 9 ", "８"],
  ["1:7", "1:8", "0x100000008", "2:1"],
  ["100000007", "100000008"],
];
const epochs = [[""], [""], ["2"], ["1", "2", "2"]];

const questions = fc
  .tuple(fc.constantFrom(...notations), fc.constantFrom(...epochs), fc.boolean())
  .chain(([zxids, epochs, hasLeader]) => {
    const mostly = (texts: readonly string[], mistake: string) =>
      fc.oneof(
        { arbitrary: fc.constantFrom(...texts), weight: 40 },
        { arbitrary: fc.constantFrom("", "", "-", mistake), weight: 4 },
      );
    const others = hasLeader ? roles : (["fails", "off"] as const);
    const entry = fc.record({
      zxid: mostly(zxids, "eight"),
      epoch: mostly(epochs, "99999999999"),
      role: fc.constantFrom<Entry["role"]>("runs", "runs", "runs", ...others),
    });
    return fc.tuple(fc.array(entry, { minLength: 1, maxLength: 9 }), fc.boolean());
  })
  .map(([entries, isInTurn]) => enter(entries, isInTurn));

test("random entries give the trace of the shown command, and a remark without flags for each of its notes and refusals", async () => {
  const seen = { traces: 0, notes: 0, refusals: 0 };
  await fc.assert(
    fc.asyncProperty(questions, fc.constantFrom("en", "zh-CN", "zh-TW"), async (question, language) => {
      const { command, description, remarks } = read(formatAddress(addressOfQuestion(question)));
      const [, ...words] = command.split(" ").map((word) => word.replace(/^(['"])(.*)\1$/, "$2"));
      const { code, out, err } = await run([...words, "--json", "--lang", language]);
      const printed = new Set(err.split("\n").filter(Boolean));
      const placed = remarks(language).filter(({ sid }) => sid !== undefined);
      const texts = placed.map(({ text }) => text);
      // The form repeats a reason next to each field that it concerns, and goes on after the first refusal.
      if (description === undefined) expect(new Set(texts).size).toBeGreaterThanOrEqual(printed.size);
      else expect(new Set(texts).size).toBe(printed.size);
      for (const text of texts) expect(text).not.toMatch(/--|\blist\b|\bwins\b|列表|清單|当选|當選/);
      expect(code).toBe(description === undefined ? 2 : 0);
      if (description !== undefined) expect(engine.run(description, [])?.trace()).toBe(out);
      seen[description === undefined ? "refusals" : "traces"]++;
      if (description !== undefined && texts.length > 0) seen.notes++;
    }),
    { ...sampleRuns(600), seed: 238 },
  );
  expect(Math.min(seen.traces / 4, seen.notes, seen.refusals), JSON.stringify(seen)).toBeGreaterThan(3);
});

test.each([
  ["servers=5&zxid=8,8,8,7,7&leader=3&fail=3,5", "--servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3,5"],
  ["servers=5&start=in-turn", "--servers 5 --start 1,2,3,4,5"],
  ["servers=5&zxid=,,9,8,8&off=1,2", "--servers 5 --zxid -,-,9,8,8 --start 3+4+5"],
  ["servers=3&zxid=3,10&epoch=2,1&off=3", "--servers 3 --zxid 3,10,- --epoch 2,1,- --start 1+2"],
  ["servers=3&zxid=8,0x1a,7", "--servers 3 --zxid 8,0x1a,7 --start 1+2+3"],
  ["servers=9&leader=9&fail=9", "--servers 9 --leader 9 --fail 9"],
  ["servers=10&leader=1", "--servers 5 --leader 1"],
  ["servers=3&fail=3", "--servers 3 --start 1+2+3 --fail 3"],
  ["servers=3&leader=1&off=2&start=in-turn", "--servers 3 --leader 1 --down 2"],
  ["servers=2&zxid=1,2,x&leader=3", "--servers 2 --zxid 1,2 --start 1+2"],
])("the form %s runs simulate %s without a note", (link, flags) => {
  const { command, description, remarks } = read(link);
  expect(command).toBe(`zk-elect simulate ${flags}`);
  expect(description).toBeDefined();
  expect(remarks("en")).toEqual([]);
});

test.each([
  ["zxid=8,eight,7", "S2 zxid", 'found "eight"'],
  ["zxid=8,8+9,7", "S2 zxid", 'found "8 9"'],
  ["zxid=8%252C9,7", "S1 zxid", 'found "8,9"'],
  ["zxid=8,7,3%3D9", "S3 zxid", 'found "3=9"'],
  ["epoch=1,1,one", "S3 epoch", 'found "one"'],
  ["epoch=1,99999999999,1", "S2 epoch", "expected an integer from 0"],
  ["zxid=8,7", "S3 zxid", "the result depends on the zxid of S3; fill it in"],
  ["zxid=8,8,8&epoch=2,,1", "S2 epoch", "the result depends on the epoch of S2; fill it in"],
  ["off=1,2,3", "S3 role", "let at least one server run"],
  ["zxid=-,x,7&off=1", "S2 zxid", 'found "x"'],
  ["zxid=8,1a,7", "S2 zxid", "write 0x1a"],
  ["zxid=8,1g,7", "S2 zxid", 'found "1g"'],
  ["epoch=1,1a,1", "S2 epoch", 'found "1a"'],
  ["zxid=8,7.5,7", "S2 zxid", "note: 7.5 is read as write 5 of epoch 7"],
  ["zxid=7,9,7&leader=3&fail=3", "S2 zxid", "note: S2 has newer writes than leader S3"],
  ["zxid=7,100000008,7", "S2 zxid", "note: the zxid 100000008 is read as decimal"],
  ["zxid=1:8,2:8,3:8", "S1 zxid", "that S1 has zxid 8, write only 8"],
  ["zxid=,8,8&leader=3&fail=2", "S1 zxid", "note: the last write (zxid) of S1 is not given"],
])("with three servers and %s, the remark stands next to %s", (link, place, text) => {
  const remarks = read(`servers=3&${link}`).remarks("en");
  expect(remarks.map((remark) => [`S${remark.sid} ${remark.field}`, remark.text])).toEqual([
    [place, expect.stringContaining(text)],
  ]);
});

test.each([
  ["servers=5&leader=3&fail=3,5&off=1", "(2 of 5); a leader needs 3"],
  ["servers=4&off=1,2", "(2 of 4); a leader needs 3"],
])("the form %s runs, and only its run says that too few servers keep running", (link, count) => {
  const { description, remarks, notesOnRun } = read(link);
  expect(description).toBeDefined();
  expect(remarks("en")).toEqual([]);
  expect(notesOnRun("en")).toEqual([{ text: `note: too few servers keep running ${count}` }]);
});

const listMarks = (question: OwnQuestion) =>
  engine
    .readQuestion(question)
    .remarks("en")
    .map(({ sid, field }) => `S${sid} ${field}`);

test("exactly the wrong fields are marked, whatever else is wrong", async () => {
  const wrongZxids = ["x", "1a", "8,9", "-5", "0x1ffffffffffffffff", "99999999999:1"];
  const wrongEpochs = ["one", "-1", "1.5", "99999999999"];
  const entry = fc.record({
    zxid: fc.oneof(fc.constant("8"), fc.constantFrom(...wrongZxids)),
    epoch: fc.oneof(fc.constant("1"), fc.constantFrom(...wrongEpochs)),
    role: fc.constantFrom<Entry["role"]>("runs", "leads"),
  });
  await fc.assert(
    fc.property(fc.array(entry, { minLength: 1, maxLength: 5 }), (entries) => {
      const leaders = entries.filter(({ role }) => role === "leads").length;
      const wrong = entries.flatMap(({ zxid, epoch, role }, at) => [
        ...(wrongZxids.includes(zxid) ? [`S${at + 1} zxid`] : []),
        ...(wrongEpochs.includes(epoch) ? [`S${at + 1} epoch`] : []),
        ...(role === "leads" && leaders > 1 ? [`S${at + 1} role`] : []),
      ]);
      expect(listMarks(enter(entries, false)).sort()).toEqual(wrong.sort());
    }),
    { ...sampleRuns(300), seed: 7 },
  );
});

test("each empty field on which the result depends is marked", () => {
  expect(listMarks(questionIn(parseAddress("servers=3&zxid=8")))).toEqual(["S2 zxid", "S3 zxid"]);
});

test.each(["en", "zh-CN", "zh-TW"] as const)(
  "in %s, only a server that starts and then fails is pointed to the choice that needs no values",
  (language) => {
    const choice = pageMessagesOf(language).form.roles.off;
    const listAdvised = (link: string) =>
      read(link)
        .remarks(language)
        .map(({ sid, text }) => [sid, text.includes(choice)]);
    expect(listAdvised("servers=3&zxid=8&fail=3")).toEqual([
      [2, false],
      [3, true],
    ]);
    expect(read("servers=3&zxid=8,8&off=3").description).toBeDefined();
  },
);

test("each row keeps what was entered, whatever the other rows hold, also through the address", async () => {
  const entry = fc.record({
    zxid: fc.constantFrom("", "8", "8,9"),
    epoch: fc.constant(""),
    role: fc.constantFrom(...roles),
  });
  await fc.assert(
    fc.property(fc.array(entry, { minLength: 1, maxLength: 9 }), (entries) => {
      const reloaded = questionIn(parseAddress(formatAddress(addressOfQuestion(enter(entries, false)))));
      expect(reloaded.entries.slice(0, reloaded.count)).toEqual(entries);
    }),
    { seed: 2 },
  );
});
