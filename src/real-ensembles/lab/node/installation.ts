import { accessSync, constants, existsSync, readdirSync } from "node:fs";
import { delimiter, join, resolve } from "node:path";
import { LabError, type LabProblem } from "../errors.ts";

export interface Installation {
  readonly java: string;
  readonly classPath: readonly string[];
}

type Environment = Readonly<Record<string, string | undefined>>;

const debianFolder = "/usr/share/java";
/** Debian's libzookeeper-java. zookeeper.jar loads most libraries itself, so only those for logging are added. */
const debianJars = ["zookeeper", "slf4j-log4j12", "log4j-1.2"].map((name) => `${debianFolder}/${name}.jar`);
const homebrewPrefixes = ["/opt/homebrew", "/usr/local", "/home/linuxbrew/.linuxbrew"];

/** @throws LabError if Java or ZooKeeper is missing, or ZooKeeper is too old */
export function findInstallation(folder: string | undefined, env: Environment): Installation {
  if (process.platform === "win32") throw new LabError({ kind: "windows" });
  const java = findProgram("java", listJavaFolders(env, process.platform));
  const given = folder ?? (env["ZOOKEEPER_HOME"] || undefined);
  const candidates = given === undefined ? findPackages(env) : [inspectRelease(given)];
  const zookeeper = candidates.find(({ problem }) => !problem);
  if (java && zookeeper) return { java, classPath: zookeeper.classPath };

  const installCommand = chooseInstallCommand(env, process.platform, existsSync("/etc/debian_version"));
  const problems: LabProblem[] = java ? [] : [{ kind: "no-java", installCommand }];
  if (!zookeeper) {
    const origin = given !== undefined && { path: folder === undefined ? "ZOOKEEPER_HOME" : "--zookeeper" };
    problems.push({ ...origin, ...(candidates[0]?.problem ?? { kind: "no-zookeeper", installCommand }) });
  }
  throw new LabError(...problems);
}

/** Homebrew installs Java with ZooKeeper, but does not add it to PATH. */
export function listJavaFolders(env: Environment, platform: NodeJS.Platform): string[] {
  const home = env["JAVA_HOME"] ? [join(env["JAVA_HOME"], "bin")] : [];
  const path = (env["PATH"] ?? "").split(delimiter);
  const homebrew = listHomebrewPrefixes(env).map((prefix) => join(prefix, "opt/openjdk/bin"));
  if (platform !== "darwin") return [...home, ...path, ...homebrew];
  // macOS always has /usr/bin/java. It only starts a registered JDK, which Homebrew's is not.
  return [...home, ...path.filter((folder) => folder !== "/usr/bin"), ...homebrew, "/usr/bin"];
}

/** Returns the command that installs both Java and ZooKeeper, if one is known for this system. */
export function chooseInstallCommand(
  env: Environment,
  platform: NodeJS.Platform,
  isDebian: boolean,
): string | undefined {
  if (platform === "darwin" || env["HOMEBREW_PREFIX"]) return "brew install zookeeper";
  return isDebian ? "sudo apt-get install default-jre-headless libzookeeper-java" : undefined;
}

function listHomebrewPrefixes(env: Environment): readonly string[] {
  return env["HOMEBREW_PREFIX"] ? [env["HOMEBREW_PREFIX"]] : homebrewPrefixes;
}

interface Candidate {
  readonly classPath: readonly string[];
  readonly problem: LabProblem | undefined;
}

/** Returns the ZooKeepers that Debian and Homebrew have installed. */
function findPackages(env: Environment): Candidate[] {
  const kegs = listHomebrewPrefixes(env)
    .map((prefix) => join(prefix, "opt/zookeeper"))
    .filter((keg) => existsSync(keg));
  const hasDebian = debianJars.every((jar) => existsSync(jar));
  const debian = hasDebian ? [{ classPath: debianJars, problem: inspectRelease(debianFolder).problem }] : [];
  return [...debian, ...kegs.map(inspectRelease)];
}

function inspectRelease(folder: string): Candidate {
  const classPath = listJars(folder);
  const names = classPath.flatMap((jar) => /\/zookeeper(?:-\d[^/]*)?\.jar$/.exec(jar)?.[0] ?? []);
  if (names.length === 0) return { classPath, problem: { kind: "no-jars", folder } };
  // Before 3.5, a server line has no client address, and the proxies cannot read the first election message.
  const release = /-(3\.[0-4]\.\d+)/.exec(names.join())?.[1];
  return { classPath, problem: release === undefined ? undefined : { kind: "old-release", folder, release } };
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

/** Homebrew puts the release in `libexec`. */
function listJars(home: string): string[] {
  return [".", "lib", "libexec", "libexec/lib"].flatMap((part) => {
    const folder = resolve(home, part);
    try {
      return readdirSync(folder).flatMap((name) => (name.endsWith(".jar") ? [join(folder, name)] : []));
    } catch {
      return [];
    }
  });
}
