import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const runOn = (line: string, stdin?: string) => run(line.split(" "), stdin === undefined ? {} : { stdin });
const unwrap = (text: string) => text.replace(/\s+/g, " ");

const table = "sid,zxid,state\n1,5,follower\n2,,follower\n3,7,leader\n";
const file = '{ zxids: [5, "-", 7], leader: 3, steps: [fail: 3] }';
const sentences = "There are 3 servers. S3 is the leader. S1 has zxid 5. S3 has zxid 7. S3 crashes.";

test.each([
  ["--zxid 5,-,7 --leader 3 --fail 3", undefined, "as in --zxid 5,7,7"],
  ["- --fail 3", table, "Write the real value in the table, or give all zxids, as in --zxid 5,7,7"],
  ["-", file, 'Replace "-" with the real value, as in zxid: 7'],
  ["-", sentences, "as in: S2 has zxid 7."],
])("an unknown zxid that decides is refused in the words of the input: %s %s", async (flags, stdin, advice) => {
  const { code, out, err } = await runOn(`simulate ${flags}`, stdin);
  expect([code, out]).toEqual([2, ""]);
  expect(err).toContain("the zxid of S2 is not given, but decides the election: S2 wins if it is 7, and S1 if 0");
  expect(err).toContain(advice);
});

test.each([
  ["--zxid 5,7,7 --leader 3 --fail 3", undefined],
  ["- --fail 3 --zxid 5,7,7", table],
  ["-", file.replace('"-"', "7")],
  ["-", sentences.replace("S3 has", "S2 has zxid 7. S3 has")],
])("the advice for an unknown zxid runs: %s %s", async (flags, stdin) => {
  const { out, err } = await runOn(`explain ${flags} --brief`, stdin);
  expect(out).toMatch(/^S2 leads/);
  expect(out + err).not.toContain("assum");
});

test.each([
  ["--zxid 8,8,-,7,- --leader 3 --fail 3,5", 2],
  ["--zxid 8,8,- --fail 3", 2],
  ["--zxid 9,8,- --down 3", 1],
  ["--zxid 5,5,- --leader 3 --fail 1,2 --restart 1,2", 3],
  ["--zxid -,-,9 --leader 3 --fail 3", 2],
  ["--zxid 5,-,7 --leader 3 --write 1 --fail 3", 2],
])("%s runs, because no guess decides", async (flags, leader) => {
  expect((await runOn(`explain ${flags} --brief`)).out).toMatch(new RegExp(`^S${leader} leads`));
});

test("a guess that decides only an earlier election is refused too", async () => {
  expect((await runOn("simulate --zxid 5,-,7 --leader 3 --fail 3 --fail 1 --fail 2")).code).toBe(2);
});

test("the error does not ask for the zxid of a server that stays down", async () => {
  const { err } = await runOn("simulate --zxid 8,8,9,-,- --leader 3 --fail 3,5");
  expect(err).toMatch(/the zxid of S4 is not given.* --zxid 8,8,9,9,-\n/);
});

test("a deciding guess is not blamed on the order of the steps", async () => {
  const { err } = await runOn("simulate --zxid 5,-,7 --leader 3 --fail 3 --start 2");
  expect(err).toContain("the zxid of S2 is not given");
  const marked = await runOn("simulate - --fail 3 --start 2", table.replace(",,follower", ",,down"));
  expect(marked.err).toContain("the zxid of S2 is not given");
});

test("a guess does not decide a what-if either", async () => {
  const article = "explain --zxid 8,8,-,7,- --leader 3 --fail 3,5";
  const { code, err } = await runOn(`${article} --what-if 5.up`);
  expect([code, err]).toEqual([2, expect.stringMatching(/the zxid of S5 is not given.* --zxid 8,8,-,7,8\n/)]);
  expect((await runOn(`${article} --what-if 5.up,5.zxid=8`)).out).toContain("S5 would lead");
  expect(unwrap((await runOn(`${article} --why-not 5`)).out)).not.toContain("if it had not failed.");
});

test("a saved run remembers which zxid is a guess", async () => {
  const { out: trace } = await runOn("simulate --zxid 5,7,- --down 2,3 --json");
  const { code, err } = await runOn("simulate - --then --start 2+3", trace);
  expect([code, err]).toEqual([2, expect.stringContaining("the zxid of S3 is not given")]);
});

test.each([
  "--brief",
  "",
  "--full",
])("explain %s calls a guessed zxid assumed wherever it is a reason", async (form) => {
  const { out } = await runOn(`explain --zxid -,7,5 ${form}`.trim());
  const reasons = unwrap(out)
    .split(/\. | (?=S\d (?:same|lower) zxid)/)
    .filter((sentence) => /S1 and S2 had the highest|sid \(?(1 < 2|2 > 1)|S1 \(zxid 7\) because/.test(sentence));
  expect(reasons).not.toEqual([]);
  for (const reason of reasons) expect(reason).toContain("with an assumed zxid for S1");
  expect(unwrap(out)).not.toMatch(/assumed zxid for S[23]/);
});

test("a zxid is no longer assumed once its server has synchronized", async () => {
  const { out } = await runOn("explain --zxid -,7,5 --start 1+2+3 --fail 2 --brief");
  expect(out).toMatch(/^S3 leads/);
  expect(out).not.toContain("assumed");
});
