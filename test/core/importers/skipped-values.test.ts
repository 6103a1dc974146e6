import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

async function notesOn(stdin: string, ...options: string[]): Promise<string[]> {
  const { code, err } = await run(["simulate", "-", ...options], { stdin });
  expect(code, err).toBe(0);
  return err.split("\n").filter((line) => /ignoring|已忽略/.test(line));
}

const led = "Five servers. S3 is the leader.";

test.each([
  ["S3 pauses for 100 ms and resumes.", '"100 ms"'],
  ["S3 is cut off for 2 seconds. The network heals.", '"2 seconds"'],
  ["S3 crashes. 10 ms later S5 crashes. Who leads after 1 s?", '"10 ms later" and "after 1 s"'],
  ["S3 pauses. After 1 minute it resumes.", '"After 1 minute"'],
  ["3号暂停１００毫秒后恢复运行。", '"１００毫秒后"'],
])("a note names each duration, because no step has it: %s", async (sentence, quoted) => {
  expect(await notesOn(`${led} ${sentence}`)).toEqual([expect.stringContaining(`ignoring ${quoted}, which`)]);
});

test("a version is no duration", async () => {
  expect(await notesOn("Five servers run ZooKeeper 3.8. S3 is the leader. S3 pauses.")).toEqual([]);
});

test.each(["en", "zh-CN"])("the step that the note shows keeps the leader through a short pause: %s", async (lang) => {
  const [note = ""] = await notesOn(`${led} S3 pauses for 100 ms and resumes.`, "--lang", lang);
  const stdin = `servers: 5\nleader: 3\nsteps: [${/\{.*\}/.exec(note)}, resume: 3]`;
  expect((await run(["simulate", "-"], { stdin })).out).toContain("S3 stays the leader");
});
