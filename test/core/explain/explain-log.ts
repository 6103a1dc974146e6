import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { run } from "../../cli/fake-io.ts";

export const fixtures = join(import.meta.dirname, "../../../fixtures");

export async function explain(log: string, ...options: string[]): Promise<string> {
  const bytes = readFileSync(join(fixtures, log));
  const text = (log.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
  const { out } = await run(["explain", "zookeeper.log", ...options], { files: { "zookeeper.log": text } });
  return out.replace(/\s+/g, " ");
}

export const unknownVoters = "logs/left-behind/zookeeper-3.log";
export const unknownObservers = "incidents/138-observers/zk3/zookeeper.log.gz";
