/** Every form of `explain` must claim only what the logs show about an ensemble without a leader. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures");

async function explain(log: string, ...options: string[]): Promise<string> {
  const bytes = readFileSync(join(fixtures, log));
  const text = (log.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
  const { out } = await run(["explain", "zookeeper.log", ...options], { files: { "zookeeper.log": text } });
  return out.replace(/\s+/g, " ");
}

const unknownVoters = "logs/left-behind/zookeeper-3.log";
const unknownObservers = "incidents/138-observers/zk3/zookeeper.log.gz";
const endsEarly = "logs/apache-conf/zookeeper-1.log";

describe.each(["--brief", "--full", "--why-not=3"])("explain %s", (option) => {
  test("names the voters whose state is unknown, instead of counting them as down", async () => {
    const text = await explain(unknownVoters, option);
    expect(text).toContain("There is no leader. The logs do not show whether S4 and S5 are up.");
    expect(text).not.toContain("only 1 of 5");
  });

  test("counts the running voters if only observers are unknown", async () => {
    expect(await explain(unknownObservers, option)).toContain("only 1 of 3 voting servers is up (S3)");
  });

  test("names no loser if the logs end during the election", async () => {
    const text = await explain(endsEarly, option);
    expect(text).toContain("The logs end before a leader is elected.");
    expect(text).not.toMatch(/did not win|not enough votes/i);
  });
});

test("--why-not gives the reason if the logs show that nobody won", async () => {
  expect(await explain(unknownVoters, "--why-not=3")).toContain("S3 did not win. Not enough votes");
});
