import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { diagnoseFiles } from "./test-rule.ts";

/** Diagnoses a recording in fixtures/repairs up to the moment `until`, without the logs of the servers `without`. */
export function diagnoseRecording(name: string, until?: "REPAIR" | "AGAIN", ...without: number[]): Promise<Diagnosis> {
  const folder = join(import.meta.dirname, "../../../../fixtures/repairs", name);
  const read = (file: string) => readFileSync(join(folder, file));
  const time = until && new RegExp(`${until} (.*)Z`).exec(String(read("observed.txt")))?.[1];
  const end = time?.replace("T", " ").replace(".", ",") ?? "9";
  const files: Record<string, string> = {};
  for (const file of readdirSync(folder)) {
    if (file.endsWith(".cfg")) files[file] = String(read(file));
    if (!file.endsWith(".gz") || without.some((sid) => file === `zookeeper-${sid}.log.gz`)) continue;
    const entries = String(gunzipSync(read(file))).split(/^(?=\d{4}-)/m);
    files[file.replace(".gz", "")] = entries.filter((entry) => entry < end).join("");
  }
  return diagnoseFiles(files);
}
