/** Every form of `explain` must claim only what the logs show about an ensemble without a leader. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { explain, fixtures, unknownObservers, unknownVoters } from "./explain-log.ts";

const endsEarly = "logs/apache-conf/zookeeper-1.log";

describe.each(["--brief", "--full", "--why-not=3"])("explain %s", (option) => {
  test("names the voters whose state is unknown, instead of counting them as down", async () => {
    const text = await explain(unknownVoters, option);
    expect(text).toContain("These logs show no leader at the end. They do not show whether S4 and S5 are up.");
    expect(text).not.toMatch(/voting servers (?:is|are) up/);
  });

  test("counts the running voters if only observers are unknown", async () => {
    expect(await explain(unknownObservers, option)).toContain("only 1 of 3 voting servers is up (S3)");
  });

  test("names no loser if the logs end during the election", async () => {
    const text = await explain(endsEarly, option);
    expect(text).toContain("The logs do not show how the election ended.");
    expect(text).not.toMatch(/did not win|not enough votes/i);
  });
});

test("--why-not gives the reason if the logs show that nobody won", async () => {
  expect(await explain(unknownVoters, "--why-not=3")).toContain("S3 did not win. Not enough votes");
});

describe("if the servers without a log may have a leader", () => {
  test.each(["--full", "--why-not=1"])("%s names no loser", async (option) => {
    const text = await explain("logs/port-taken/zookeeper-2.log", option);
    expect(text).toContain("These logs do not show which server leads.");
    expect(text).not.toMatch(/did not win|not enough votes/i);
  });

  test.each([
    ["is down", "logs/port-taken/zookeeper-2.log", 2, /S2 [^.]*down/],
    ["is no member", "logs/left-behind/zookeeper-2.log", 2, /S2 did not win\. [^.]*member/],
    ["is an observer", "special-logs/tails-of-a-dead-leader/zk4.log.gz", 4, /S4 did not win\. [^.]*observer/i],
  ])("--why-not still says that a server %s", async (_, log, sid, reason) => {
    const text = await explain(log, `--why-not=${sid}`);
    expect(text).toContain("These logs do not show which server leads.");
    expect(text).toMatch(reason);
  });
});

sampleEach([unknownObservers, unknownVoters, endsEarly, "logs/port-taken/zookeeper-2.log"])(
  "the short text for %s points to diagnose, and does not explain majorities",
  async (log) => {
    const text = await explain(log);
    expect(text).toContain("Run zk-elect diagnose");
    expect(text).not.toContain("A minority cannot");
  },
);

test("the short text points to diagnose only once if the logs contain no votes", async () => {
  const log = readFileSync(join(fixtures, unknownVoters), "utf8").replace(/.*(?:Notification|New election).*\n/g, "");
  const { out } = await run(["explain", "zookeeper.log"], { files: { "zookeeper.log": log } });
  const text = out.replace(/\s+/g, " ");
  expect(text).toContain("These logs contain no votes");
  expect(text.split("Run zk-elect diagnose")).toHaveLength(2);
});

test("the short text does not point to diagnose if there is a leader", async () => {
  const text = await explain("logs/leader-crash/zookeeper-5.log");
  expect(text).toContain("S5 leads");
  expect(text).not.toContain("diagnose");
});

sampleEach([
  [[], "Why there is no leader"],
  [["--full"], "Why there is no leader"],
])("a heading of explain %j denies a leader only if the headline does", async (options, denial) => {
  expect(await explain(unknownObservers, ...options)).toContain(denial);
  const text = await explain(unknownVoters, ...options);
  expect(text).toContain("What the logs show about each server");
  expect(text).not.toContain(denial);
});

test.each(["--full", "--why-not=3"])("%s denies no leader if a log's trace is cut before any vote", async (option) => {
  const files = { "zookeeper.log": readFileSync(join(fixtures, unknownVoters), "utf8") };
  const [header] = (await run(["trace", "zookeeper.log", "--json"], { files })).out.split("\n");
  const { out } = await run(["explain", "-", option], { stdin: `${header}\n` });
  expect(out).toContain("These logs do not show which server leads.");
});
