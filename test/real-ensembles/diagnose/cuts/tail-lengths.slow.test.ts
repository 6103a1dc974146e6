import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { diagnose } from "../../../../src/index.ts";

/** The last lines of each server's log. */
function readTails(name: string, lineCount: number): Record<string, string> {
  const entries = ["zk1", "zk2", "zk3"].map((server) => {
    const text = gunzipSync(readFileSync(`fixtures/incidents/${name}/${server}/zookeeper.log.gz`)).toString();
    return [`${server}.log`, `${text.trimEnd().split("\n").slice(-lineCount).join("\n")}\n`];
  });
  return Object.fromEntries(entries);
}

// The real outage lasted 5.7 s. The tails lack the timeouts that show this.
test("a tail that begins at the end of an election gives only a lower bound for its outage", async () => {
  const tails = readTails("4001-kill-leader", 200);
  expect(await diagnose(tails)).toContain("04:51:15: No client could write for at least");
  const { changes } = JSON.parse(await diagnose(tails, { format: "json" }));
  expect(changes[0]).toMatchObject({ isLowerBound: true });
});
