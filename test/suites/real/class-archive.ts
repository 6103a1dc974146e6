/** The tests start hundreds of JVMs. With an archive of ZooKeeper's parsed classes, each needs less CPU time. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { findInstallation } from "../../../src/real-ensembles/lab/node/installation.ts";

export default function setup(): () => void {
  const { java, classPath } = findInstallation(undefined, process.env);
  const home = mkdtempSync(join(tmpdir(), "zk-elect-java-"));
  mkdirSync(join(home, "bin"));
  process.env["JAVA_HOME"] = home;
  const wrapJava = (option: string) =>
    writeFileSync(join(home, "bin/java"), `#!/bin/sh\nexec "${java}" "${option}" "$@"\n`, { mode: 0o755 });

  const classList = join(home, "classes.txt");
  wrapJava(`-XX:DumpLoadedClassList=${classList}`);
  execFileSync(process.execPath, ["bin/zk-elect.cjs", "lab", "--servers", "1", "--write", "1"], { stdio: "pipe" });

  const archiveOption = `-XX:SharedArchiveFile=${join(home, "classes.jsa")}`;
  execFileSync(java, [
    "-Xshare:dump",
    `-XX:SharedClassListFile=${classList}`,
    archiveOption,
    "-cp",
    classPath.join(delimiter),
  ]);
  wrapJava(archiveOption);
  return () => rmSync(home, { recursive: true });
}
