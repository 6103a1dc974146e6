import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runIn } from "../../../cli/fake-io.ts";

const folder = mkdtempSync(join(tmpdir(), "cut-input-"));
afterAll(() => rmSync(folder, { recursive: true }));

const config = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\nserver.1=a:2888:3888\n`;
const comments = (count: number) => `# ${"a comment ".repeat(20)}\n`.repeat(count);

async function errorsOf(command: string, file: string, text: string): Promise<string> {
  writeFileSync(join(folder, file), text);
  return (await runIn(folder, [command, file])).err;
}

test("diagnose warns if it reads only a part of a configuration", async () => {
  expect(await errorsOf("diagnose", "zoo.cfg", config + comments(15_000))).toMatch(/zoo.cfg: warning: .* than 1 MiB/);
  expect(await errorsOf("diagnose", "zoo.cfg", config + comments(1000))).toBe("");
});

test("trace refuses a configuration that it could read only in part", async () => {
  writeFileSync(join(folder, "zoo.cfg"), config + comments(15_000));
  const log = join(import.meta.dirname, "../../../../fixtures/logs/leader-crash/zookeeper-1.log");
  expect((await runIn(folder, ["trace", log, "zoo.cfg"])).err).toContain("larger than 1 MiB");
});

test("diagnose says so if it searches only a part of a pasted text", async () => {
  const note = "only in the first 30000 lines";
  expect(await errorsOf("diagnose", "a.txt", `${"x\n".repeat(31_000)}${config}`)).toContain(note);
  expect(await errorsOf("diagnose", "a.txt", `${"x\n".repeat(100)}${config}`)).not.toContain("only in the first");
});
