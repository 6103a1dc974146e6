import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { run, runIn } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { cutEach, filesOf, joinedBy, logsAt, only, tails } from "../cuts/busy.ts";
import { readSpecialLogs } from "../support/special-logs.ts";

const diagnose = (files: Record<string, string>, ...flags: string[]) =>
  run(["diagnose", ...Object.keys(files), ...flags], { files });

describe("an inconclusive report", () => {
  const logs = tails(logsAt("only-probes", "two-dead-100s"), 20);
  const follower = filesOf(tails(only(logsAt("followers-killed", "healthy-100s"), [1]), 20));
  const configOf = (...servers: string[]) =>
    `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2182\n${servers.map((line, at) => `server.${at + 1}=${line}\n`).join("")}`;
  const statusOf = ({ out }: { out: string }) => /zk-elect status (.*)/.exec(out)?.[1];

  test.each(["en", "zh-CN"])("first names status, and no container tool for log files, in %s", async (language) => {
    const { out, code } = await diagnose(follower, "--lang", language);
    expect(out).toMatch(/zk-elect --lang \S+ status HOST1:2181 .*\n {2}(?:Or provide|或者提供)/);
    expect(out).not.toMatch(/docker|kubectl/);
    expect(code).toBe(4);
  });

  test.each([
    [["a:2888:3888", "b:2888:3888", "c:2888:3888"], "a:2182 b:2182 c:2182"],
    [["a:2888:3888;2182", "a:2889:3889;2183", "a:2890:3890;2184"], "a:2182 a:2183 a:2184"],
    [["a:2888:3888", "a:2889:3889", "a:2890:3890"], "HOST1:2181 HOST2:2181 HOST3:2181"],
    [["a:2888:3888;2182", "b:2888:3888;2183", "c:2888:3888"], "HOST1:2181 HOST2:2181 HOST3:2181"],
    [["0.0.0.0:2888:3888", "b:2888:3888", "c:2888:3888"], "HOST1:2181 HOST2:2181 HOST3:2181"],
  ])("for the servers %j, asks %s", async (servers, expected) => {
    expect(statusOf(await diagnose({ ...follower, "zoo.cfg": configOf(...servers) }))).toBe(expected);
  });

  test("takes the addresses from the logs", async () => {
    const excerpts = cutEach(logsAt("rolling-wrong", "one-repaired-30s"), (lines) =>
      lines.filter(({ text }) => /LEADER ELECTION TOOK/.test(text)),
    );
    expect(statusOf(await diagnose(filesOf(excerpts)))).toMatch(/^(?:127\.0\.0\.1:\d+1) \S+2 \S+3$/);
  });

  test("takes the addresses from the connect string of a client", async () => {
    const log = [
      "Initiating client connection, connectString=zk1:2182,zk2:2182/kafka sessionTimeout=30000",
      "Opening socket connection to server zk1/10.0.0.1:2182.",
    ].map((text) => `2027-01-04 10:00:00,000 INFO [main-SendThread(zk1:2182):ClientCnxn$SendThread@1112] - ${text}\n`);
    expect(statusOf(await diagnose({ "app.log": log.join("") }))).toBe("zk1:2182 zk2:2182");
  });

  test.each([
    ["docker compose logs", "docker compose logs --no-color", "kubectl"],
    ["kubectl logs --prefix", "kubectl logs --tail=-1", "docker"],
  ] as const)("on the output of %s names only %s", async (tool, named, other) => {
    const { out } = await run(["diagnose", "-"], { stdin: joinedBy[tool](logs) });
    expect(out).toContain(named);
    expect(out).not.toContain(other);
  });

  test("on data directories names explain only if there are several to compare", async () => {
    const disks = join(import.meta.dirname, "../../../../fixtures/disks");
    const reportOn = async (path: string) => (await runIn(disks, ["diagnose", path, "--ignore", "newest-data"])).out;
    expect(await reportOn("one-wiped")).toContain("zk-elect explain");
    expect(await reportOn("one-wiped/zk1")).not.toContain("zk-elect explain");
  });
});

sampleEach([
  ["English", []],
  ["Chinese", ["--lang", "zh-CN"]],
])("the caution about data takes three lines and names explain, in %s", async (_language, flags) => {
  const { out } = await diagnose(readSpecialLogs("older-copy"), ...flags);
  const [caution = ""] = /^ {2}(?:Caution: |注意：).*?(?=\n {2}(?:Fix: |解决方法：))/ms.exec(out) ?? [];
  expect(caution.split("\n")).toHaveLength(3);
  expect(caution).toMatch(/dataDir.*dataLogDir.*zk-elect .*explain/s);
});

test("servers that restart standalone leave one outage, which lasts", async () => {
  const { out } = await diagnose(readSpecialLogs("standalone-pods"));
  expect(out).toContain("Since 14:40:40: The ensemble has no leader.");
  expect(out).toContain("Since 14:40:28: S1 takes no part in the ensemble.");
  expect(out).not.toMatch(/Earlier|No client|no clients/);
});
