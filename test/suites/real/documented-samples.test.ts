// Runs the samples of the manual that need Java. test/docs.slow.test.ts runs the others.
import { execFileSync, spawn } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { readFileSync, statSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect, test } from "vitest";
import { codeBlock, listCommandsWithoutOutput, manualPages, readPage, root } from "../../support/manual.ts";
import { createTestFolder } from "./lab-process.ts";

const pages = manualPages.map(readPage);
const blocks = pages.flatMap((page) => Array.from(page.matchAll(codeBlock), ([, , body = ""]) => body));

/** Returns a function that runs shell commands in one new folder, in which zk-elect is installed. */
function createShell(): (command: string) => string {
  const cwd = createTestFolder();
  symlinkSync(join(root, "bin/zk-elect.cjs"), join(cwd, "zk-elect"));
  const env = { ...process.env, PATH: `${cwd}${delimiter}${process.env["PATH"]}`, LC_ALL: "C.UTF-8", FORCE_COLOR: "0" };
  return (command) =>
    execFileSync("bash", ["-o", "pipefail", "-c", command], { cwd, env, encoding: "utf8", stdio: "pipe" });
}

test.each(blocks.filter((body) => body.startsWith("$ zk-elect lab ")))("the lab prints this sample: %s", (sample) => {
  const run = createShell();
  const lines = sample.match(/^\$ .*/gm) ?? [];
  expect(lines.map((line) => `${line}\n${run(line.slice("$ ".length))}`).join("")).toBe(sample);
});

const commands = new Set(pages.flatMap(listCommandsWithoutOutput).filter((line) => line.startsWith("zk-elect lab ")));

test.each([...commands])("`%s` works", (command) => {
  expect(createShell()(command)).toContain("The logs agree with the election algorithm");
});

test("the commands of docs/status.md convert JKS stores to PEM files", async () => {
  const cwd = createTestFolder();
  const password = "for-this-test";
  const keytool = (line: string) =>
    execFileSync("keytool", `${line} -storepass ${password}`.split(" "), { cwd, stdio: "pipe" });
  keytool(`-genkeypair -keyalg EC -dname CN=client -keypass ${password} -storetype JKS -keystore keystore.jks`);
  keytool("-exportcert -file client.der -keystore keystore.jks");
  keytool("-importcert -noprompt -file client.der -storetype JKS -keystore truststore.jks");

  const script = blocks.find((body) => body.startsWith("keytool ")) ?? "exit 1";
  for (const line of script.trimEnd().split("\n")) {
    // Without a controlling terminal, both tools read their passwords from standard input.
    const child = spawn("bash", ["-c", `yes ${password} | ${line}`], { cwd, detached: true, stdio: "ignore" });
    expect(await once(child, "exit"), line).toEqual([0, null]);
  }

  const client = readFileSync(join(cwd, "client.pem"));
  expect(new X509Certificate(readFileSync(join(cwd, "ca.pem"))).subject).toBe("CN=client");
  expect(new X509Certificate(client).checkPrivateKey(createPrivateKey(client))).toBe(true);
  expect(statSync(join(cwd, "client.pem")).mode & 0o077).toBe(0);
});
