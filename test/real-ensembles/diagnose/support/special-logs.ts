import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

/** The compressed logs in a folder of fixtures/special-logs, by their names without ".gz". */
export function readSpecialLogs(name: string): Record<string, string> {
  const folder = join(import.meta.dirname, "../../../../fixtures/special-logs", name);
  const read = (file: string) => String(gunzipSync(readFileSync(join(folder, file))));
  return Object.fromEntries(readdirSync(folder).map((file) => [file.replace(/\.gz$/, ""), read(file)]));
}
