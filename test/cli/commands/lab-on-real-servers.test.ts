// These tests need no Java. test/suites/real runs the lab on real servers.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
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
  expect(await runAndGetErrors(["lab", "--zookeeper", home], { env: { HOMEBREW_PREFIX: home } })).toEqual([
    "Java was not found in JAVA_HOME or PATH; to install it, run: brew install zookeeper",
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
    `zk-elect: S1 exited unexpectedly (Error: no main class); its log is ${kept}/server-1/zookeeper.log\n`,
  );
  expect(readdirSync(join(kept, "server-1")).sort()).toEqual(["data", "zoo.cfg", "zookeeper.log"]);
});

/** Creates a folder with these files, all executable. */
function createFolder(files: Record<string, string>): string {
  const folder = mkdtempSync(join(home, "folder-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  }
  return folder;
}

const withJava = (script: string) => ({ ...env, JAVA_HOME: createFolder({ "bin/java": `#!/bin/sh\n${script}\n` }) });

test("ZooKeeper 3.4 is refused, and the error names the oldest supported release", async () => {
  const old = createFolder({ "zookeeper-3.4.14.jar": "" });
  expect(await runAndGetErrors(["lab", "--zookeeper", old], { env })).toEqual([
    expect.stringContaining(`--zookeeper: ${old} has ZooKeeper 3.4.14, but the lab needs 3.5 or later;`),
  ]);
});

test("the jars of Homebrew's ZooKeeper are found in libexec", async () => {
  const keg = createFolder({ "libexec/lib/zookeeper-3.9.2.jar": "" });
  const { err } = await run(["lab", "--servers", "1", "--zookeeper", keg], { env: withJava('echo "Error: $*"') });
  expect(err).toContain(`-cp ${keg}/libexec/lib/zookeeper-3.9.2.jar `);
});

test("a server that exits during the election of the initial leader is reported", async () => {
  const java = withJava("echo ' - LOOKING'; sleep 1; echo 'Error: out of memory'");
  const { code, err } = await run(["lab", "--servers", "1", "--leader", "1", "--quiet"], { env: java });
  expect([code, err]).toEqual([
    2,
    "zk-elect: S1 exited unexpectedly (Error: out of memory); to keep its log, run again with --keep DIR\n",
  ]);
});

test("if a heavy server elects itself, the set-up starts afresh, and gives up after five attempts", async () => {
  const starts = join(home, "starts");
  const java = withJava(`basename "$PWD" >> ${starts}
case "$PWD" in *-1) echo ' - LEADING' ;; *) echo ' - LOOKING' ;; esac
exec sleep 600`);
  const servers = [3, 1].map((weight, index) => ({ sid: index + 1, group: 1, weight }));
  const stdin = JSON.stringify({ servers, leader: 2, steps: [{ write: 1 }] });
  expect(await runAndGetErrors(["lab", "-", "--quiet"], { env: java, stdin })).toEqual([
    expect.stringMatching(/^leader: the lab could not make S2 the initial leader. S1 is a quorum by itself/),
  ]);
  expect(readFileSync(starts, "utf8")).toBe("server-2\nserver-1\n".repeat(5));
});

const lagging = [8, 7, 7].map((zxid, index) => ({ sid: index + 1, zxid }));

test.each<[string, object, RegExp]>([
  [
    "the leader already fails first",
    { servers: 3, leader: 1, steps: [{ fail: [1] }, { restart: [1] }, { fail: [3] }] },
    /^step 3: .* Remove the initial leader$/,
  ],
  [
    "a follower catches up",
    { servers: lagging, epoch: 1, leader: 1, steps: [{ fail: [3] }, { fail: [1] }, { restart: [3] }] },
    /^step 3: .* or make it fail in the first step$/,
  ],
  [
    "only the acceptedEpoch is wrong",
    { servers: [{ sid: 1, acceptedEpoch: 5 }, { sid: 2 }, { sid: 3 }], leader: 2 },
    /give S1 this acceptedEpoch .*; remove that field from S1$/,
  ],
])("a refusal advises only what would change the scenario: %s", async (_, scenario, advice) => {
  expect(await runAndGetErrors(["lab", "-"], { stdin: JSON.stringify(scenario) })).toEqual([
    expect.stringMatching(advice),
  ]);
});
