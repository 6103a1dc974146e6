import { expect, test } from "vitest";
import { chooseInstallCommand, listJavaFolders } from "../../../src/real-ensembles/lab/node/installation.ts";

const env = { JAVA_HOME: "/jdk", PATH: "/usr/bin:/opt/bin", HOMEBREW_PREFIX: "/brew" };

test("Homebrew's Java comes after JAVA_HOME and PATH, but before the stub of macOS", () => {
  expect(listJavaFolders(env, "linux")).toEqual(["/jdk/bin", "/usr/bin", "/opt/bin", "/brew/opt/openjdk/bin"]);
  expect(listJavaFolders(env, "darwin")).toEqual(["/jdk/bin", "/opt/bin", "/brew/opt/openjdk/bin", "/usr/bin"]);
});

test("the command that installs ZooKeeper fits the system", () => {
  expect(chooseInstallCommand({}, "darwin", false)).toBe("brew install zookeeper");
  expect(chooseInstallCommand(env, "linux", false)).toBe("brew install zookeeper");
  expect(chooseInstallCommand({}, "linux", true)).toContain("apt-get");
  expect(chooseInstallCommand({}, "linux", false)).toBeUndefined();
});
