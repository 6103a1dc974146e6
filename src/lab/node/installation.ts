import { spawnSync } from "node:child_process";
import { accessSync, constants, existsSync, readdirSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { LabError, type LabProblem } from "../errors.ts";

export interface Installation {
  /** The command that starts a JVM, and its first arguments. */
  readonly java: readonly [string, ...string[]];
  readonly classPath: readonly string[];
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Debian's libzookeeper-java. zookeeper.jar loads most libraries itself, so only those for logging are added. */
const debianJars = ["zookeeper", "slf4j-log4j12", "log4j-1.2"].map((name) => `/usr/share/java/${name}.jar`);

/** @throws LabError if Java or ZooKeeper is missing */
export function findInstallation(folder: string | undefined, env: Environment): Installation {
  if (process.platform === "win32") throw new LabError({ kind: "windows" });
  const path = (env["PATH"] ?? "").split(delimiter);
  const java = findProgram("java", [...(env["JAVA_HOME"] ? [join(env["JAVA_HOME"], "bin")] : []), ...path]);
  const home = folder ?? (env["ZOOKEEPER_HOME"] || undefined);
  const classPath = home === undefined ? debianJars : listJars(home);
  const problems: LabProblem[] = java ? [] : [{ kind: "no-java" }];
  if (home === undefined) {
    if (!classPath.every((jar) => existsSync(jar))) problems.push({ kind: "no-zookeeper" });
  } else if (!classPath.some((jar) => /\/zookeeper(?:-\d[^/]*)?\.jar$/.test(jar))) {
    problems.push({ path: folder === undefined ? "ZOOKEEPER_HOME" : "--zookeeper", kind: "no-jars", folder: home });
  }
  if (!java || problems.length > 0) throw new LabError(...problems);
  return { java: dieWithParent(java, path), classPath };
}

/** With `setpriv`, Linux kills the JVM when this program dies, even by SIGKILL. */
function dieWithParent(java: string, path: readonly string[]): Installation["java"] {
  const setpriv = findProgram("setpriv", path);
  const options = ["--pdeathsig", "KILL"];
  // BusyBox and old versions do not support `--pdeathsig`.
  const isSupported = setpriv && spawnSync(setpriv, [...options, "true"], { stdio: "ignore" }).status === 0;
  return isSupported ? [setpriv, ...options, java] : [java];
}

function findProgram(name: string, folders: readonly string[]): string | undefined {
  const candidates = folders.filter((folder) => folder !== "").map((folder) => resolve(folder, name));
  return candidates.find((file) => {
    try {
      accessSync(file, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

function listJars(home: string): string[] {
  return [resolve(home), resolve(home, "lib")].flatMap((folder) => {
    try {
      return readdirSync(folder).flatMap((name) => (name.endsWith(".jar") ? [join(folder, name)] : []));
    } catch {
      return [];
    }
  });
}
