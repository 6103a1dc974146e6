import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { config, election, logText } from "../evidence/server-log/lines.ts";

const write = { text: "Creating new log file: log.100000001", thread: "SyncThread:2:FileTxnLog" };
const diagnose = (log: string) => run(["diagnose", "zoo.cfg", "zk2.log"], { files: { ...config, "zk2.log": log } });

test("a log that shows only writes is inconclusive, although its configuration has no problem", async () => {
  const { code, out } = await diagnose(logText(2, write));
  expect(out).not.toContain("No problem found");
  expect(code).toBe(4);
});

test("a later write does not show that a server is still looking for a leader", async () => {
  const { code, out } = await diagnose(logText(2, "LOOKING", election("0x100000001"), 600, write));
  expect(out).not.toContain("has been looking");
  expect(code).toBe(4);
});

test("a log that ends with a write keeps the warning about its unknown layout", async () => {
  const inOwnLayout = (log: string) => log.replace(/^(\S+ \S+) .*\] - /gm, "zk ~ $1 ~ INFO ~ ");
  const lines = ["LOOKING", election(), 1, "FOLLOWING"];
  const { err } = await diagnose(inOwnLayout(logText(2, lines)));
  expect(err).toContain("layout");
  expect(await diagnose(inOwnLayout(logText(2, lines, write)))).toMatchObject({ err });
});
