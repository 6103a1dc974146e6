import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import { logsFolder } from "../support/recordings.ts";

const textOf = (name: string) => readFileSync(join(logsFolder, "started-twice", `zookeeper-${name}.log`), "utf8");

/** Returns each server's final state when `second`, the log of a second S2 process, is appended to S2's log. */
async function statesWith(second: string): Promise<object> {
  const files = { "1.log": textOf("1"), "2.log": textOf("2") + second, "3.log": textOf("3") };
  const { out } = await run(["trace", ...Object.keys(files), "--json"], { files });
  const result = JSON.parse(out.trimEnd().split("\n").at(-1) ?? "") as { servers: { sid: number; state: string }[] };
  return Object.fromEntries(result.servers.map(({ sid, state }) => [sid, state]));
}

slowTest("a server keeps running if a second process finds its port in use", async () => {
  const second = textOf("22");
  expect(await statesWith(second)).toEqual({ 1: "FOLLOWING", 2: "FOLLOWING", 3: "LEADING" });
  // If binding fails for another reason than a used port, the log shows a failed restart of S2, not a second process.
  const denied = second.replace("Address already in use", "Permission denied");
  expect(await statesWith(denied)).toEqual({ 1: "FOLLOWING", 2: "DOWN", 3: "LEADING" });
});
