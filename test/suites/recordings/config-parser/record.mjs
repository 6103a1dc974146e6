/** Writes fixtures/oracle/config-parser.ndjson: the verdict of ZooKeeper's own parser on generated zoo.cfg files. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { generateConfigs } from "./generate.mjs";

const program = fileURLToPath(new URL("ParseConfigs.java", import.meta.url));
const fixture = fileURLToPath(new URL("../../../../fixtures/oracle/config-parser.ndjson", import.meta.url));
const classPath = ["zookeeper", "slf4j-nop"].map((name) => `/usr/share/java/${name}.jar`).join(":");

const configs = generateConfigs(600);
const folder = mkdtempSync(join(tmpdir(), "config-parser-"));
try {
  mkdirSync(join(folder, "data"));
  writeFileSync(join(folder, "data/myid"), "1\n");
  // With an empty hosts file, the JVM sends no DNS queries.
  writeFileSync(join(folder, "hosts"), "");
  for (const [index, config] of configs.entries()) writeFileSync(join(folder, `${index}.cfg`), config);
  const verdicts = execFileSync("java", ["-Djdk.net.hosts.file=hosts", "-cp", classPath, program], {
    cwd: folder,
    input: configs.map((_, index) => `${index}.cfg\n`).join(""),
    encoding: "utf8",
  })
    .trimEnd()
    .split("\n");
  if (verdicts.length !== configs.length) throw new Error(`${verdicts.length} verdicts for ${configs.length} files`);
  const lines = configs.map((config, index) => JSON.stringify({ config, verdict: verdicts[index] }));
  writeFileSync(fixture, `${lines.join("\n")}\n`);
} finally {
  rmSync(folder, { recursive: true });
}
