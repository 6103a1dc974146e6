// These tests need no Java. test/real runs the lab on real servers.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { run, runAndGetErrors } from "../fake-io.ts";

/** A ZooKeeper release with an empty jar, and a `java` that fails at once. */
const home = mkdtempSync(join(tmpdir(), "zk-elect-lab-test-"));
for (const folder of ["bin", "lib"]) mkdirSync(join(home, folder));
writeFileSync(join(home, "lib/zookeeper-3.8.0.jar"), "");
writeFileSync(join(home, "bin/java"), "#!/bin/sh\necho 'Error: no main class'\nexit 1\n", { mode: 0o755 });
const env = { JAVA_HOME: home, ZOOKEEPER_HOME: home };
afterAll(() => rmSync(home, { recursive: true }));

test("a scenario that the lab cannot run is refused before the search for Java, with one line per problem", async () => {
  expect(await runAndGetErrors(["lab", "promised-too-early", "--loss", "0.1"])).toEqual([
    expect.stringMatching(/^network: the lab cannot delay or drop messages/),
    'step 5: the lab cannot crash a real server at an exact moment; remove the field "at"',
  ]);
});

test.each([
  ["zh-CN", "第 1 步: 场景要求这一步恰好在 100 ms 后结束"],
  ["zh-TW", "第 1 步: 場景要求這一步恰好在 100 ms 後結束"],
])("a refusal is translated into %s", async (language, start) => {
  expect(await runAndGetErrors(["lab", "better-vote-in-time", "--lang", language])).toEqual([
    expect.stringContaining(start),
  ]);
});

test("without Java, the error has the command that installs it", async () => {
  expect(await runAndGetErrors(["lab", "--zookeeper", home])).toEqual([
    "Java was not found in JAVA_HOME or PATH; on Debian or Ubuntu, run: sudo apt-get install default-jre-headless libzookeeper-java",
  ]);
});

test("--zookeeper takes precedence over ZOOKEEPER_HOME, and a folder without the jar is named", async () => {
  const other = join(home, "bin");
  const expected = `${other} has no ZooKeeper jar; expected an unpacked binary release, with lib/zookeeper-VERSION.jar`;
  expect(await runAndGetErrors(["lab", "--zookeeper", other], { env })).toEqual([`--zookeeper: ${expected}`]);
  expect(await runAndGetErrors(["lab"], { env: { ...env, ZOOKEEPER_HOME: other } })).toEqual([
    `ZOOKEEPER_HOME: ${expected}`,
  ]);
});

test("--keep refuses a folder that has files, and leaves them alone", async () => {
  const lib = join(home, "lib");
  expect(await runAndGetErrors(["lab", "--keep", lib], { env })).toEqual([
    `--keep: ${lib} is not empty; choose a new or empty folder`,
  ]);
  expect(readdirSync(lib)).toEqual(["zookeeper-3.8.0.jar"]);
});

test("--keep names a folder that cannot be created", async () => {
  const folder = join(home, "missing/kept");
  expect(await runAndGetErrors(["lab", "--keep", folder], { env })).toEqual([expect.stringContaining(`${folder}: `)]);
});

test("bad output options are reported before any server starts", async () => {
  expect(await runAndGetErrors(["lab", "--json", "--rounds", "1"], { env })).toEqual([
    expect.stringContaining("ndjson"),
  ]);
  expect(await runAndGetErrors(["lab", "--step", "1"], { env })).toEqual([expect.stringMatching(/^--step: .*lab/)]);
});

test("a server that exits is reported with its error, and --keep has its log", async () => {
  const kept = join(home, "kept");
  const { code, out, err } = await run(["lab", "--servers", "1", "--keep", kept, "--quiet"], { env });
  expect({ code, out }).toEqual({ code: 2, out: "" });
  expect(err).toBe(
    "zk-elect: S1 exited unexpectedly (Error: no main class); to keep its log, run again with --keep DIR\n",
  );
  expect(readdirSync(join(kept, "server-1")).sort()).toEqual(["data", "zoo.cfg", "zookeeper.log"]);
});
