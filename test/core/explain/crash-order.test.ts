import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { type LogEntry, logOf, notificationEntry } from "../../real-ensembles/diagnose/support/log-builder.ts";

const starts = (seconds: number, sid = 3): LogEntry[] => [
  [seconds, "Reading configuration from: /conf/zoo.cfg"],
  [seconds + 0.1, "LOOKING"],
  [seconds + 0.1, `New election. My id = ${sid}, proposed zxid=0x0`],
  notificationEntry(seconds + 0.1, sid),
];
const exits = (seconds: number): LogEntry => [seconds, "Exiting JVM with code 14"];

test.each<[string, LogEntry[], string]>([
  ["an exit", [exits(1)], "starts fails"],
  ["an exit in the same ms", [exits(0.1)], "starts fails"],
  ["a restart", [exits(1), ...starts(2)], "starts fails starts"],
  ["a second exit", [exits(1), ...starts(2), exits(3)], "starts fails starts fails"],
  ["two restarts", [exits(1), ...starts(2), exits(3), ...starts(4)], "starts fails starts"],
])("the full explanation tells a start and %s in the order of the log", async (_, later, verbs) => {
  const files = { "3.log": logOf(3, ...starts(0), ...later) };
  const { out } = await run(["explain", "3.log", "--full"], { files });
  expect(out.match(/(?<=S3\s+)(starts|fails)/g)?.join(" ")).toBe(verbs);
});

test("two first starts share a sentence, and an exit between them follows it", async () => {
  const files = { "3.log": logOf(3, ...starts(0), exits(1)), "4.log": logOf(4, ...starts(2, 4)) };
  const { out } = await run(["explain", "3.log", "4.log", "--full"], { files });
  expect(out.replace(/\s+/g, " ")).toMatch(/S3 and S4 start .* S3 fails/);
});
