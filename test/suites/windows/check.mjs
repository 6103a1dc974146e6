// Tests the current build with Node.js for Windows, in Wine's cmd.exe. Most tests expect what it prints on Linux.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { Worker } from "node:worker_threads";
import { parse } from "yaml";
import { drive, root, runInClone, runOnConsole, runRedirected, setUp, tearDown, work } from "./wine.mjs";

function runOnLinux(line) {
  const args = [join(root, "bin/zk-elect.cjs"), ...line.split(" ")];
  // An empty pipe as standard input would get a note.
  const options = { cwd: work, env: {}, encoding: "utf8", stdio: ["ignore", "pipe", "pipe"] };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  return { code: status, out: stdout, err: stderr };
}

/** Ignores white space, because Wine's console pads lines and wide characters. */
function assertShows(shown, expected) {
  const [all, part] = [shown, expected].map((text) => text.replace(/\s/g, ""));
  assert.ok(part !== "" && all.includes(part), `expected:\n${expected}\nshown:\n${shown}`);
}

/** Answers as a recorded standalone server. It has its own thread, because the tests block theirs. */
async function startRecordedServer() {
  const worker = new Worker(new URL("recorded-server.mjs", import.meta.url));
  const [port] = await once(worker, "message");
  return { port, stop: () => worker.terminate() };
}

/** Reads one document, or one document per line. */
const parseJson = (json) => JSON.parse(`[${json.trimEnd().replace(/(?<=^\{.*\})\n(?=\{)/gm, ",")}]`);

describe("on Windows", () => {
  before(() => {
    setUp();
    cpSync(join(root, "fixtures/logs/unresolved-host"), join(work, "logs/prod"), { recursive: true });
    cpSync(join(root, "fixtures/logs/leader-crash"), join(work, "logs/日志"), { recursive: true });
    cpSync(join(root, "fixtures/scenarios/five-server-restart.yaml"), join(work, "my files/five.yaml"));
    cpSync(join(root, "fixtures/logs/leader-crash"), join(work, "logs/crash/cluster"), { recursive: true });
    writeFileSync(join(work, "run.ndjson"), runOnLinux("simulate --json").out);
    execFileSync("tar", ["czf", "logs/prod.tgz", "-C", "logs", "prod"], { cwd: work });
  });
  after(tearDown);

  test("a console shows simulate in Chinese", async () => {
    const shown = await runOnConsole(["zk-elect simulate --lang zh-CN"]);
    assertShows(shown, runOnLinux("simulate --lang zh-CN").out);
  });

  test("a console shows an error in Chinese", async () => {
    const shown = await runOnConsole(["zk-elect simulate --servers x --lang zh-CN"]);
    assertShows(shown, `${runOnLinux("simulate --servers x --lang zh-CN").err}exit code 2`);
  });

  for (const pager of ["", "missing-pager"]) {
    test(`a console shows all of compare with PAGER=${pager}`, async () => {
      assertShows(await runOnConsole([`set PAGER=${pager}`, "zk-elect compare"]), runOnLinux("compare").out);
    });
  }

  test("a clone runs with the README's npm start", () => {
    const [, start] = /`(npm start -s [^`]+)`/.exec(readFileSync(join(root, "README.md"), "utf8"));
    const line = "simulate --servers 5 --fail 3,5";
    assert.deepEqual(runInClone(`${start} ${line}`), runOnLinux(line));
  });

  test("a suggested command is quoted for cmd.exe", async () => {
    const shown = await runOnConsole(['zk-elect simulate "my files\\five.yaml"'], { rows: 50 });
    assertShows(shown, 'zk-elect explain "my files\\five.yaml"');
  });

  test("learn reads answers from a console, and saves the progress", async () => {
    const replies = [
      ...[1, 2, 3].map((screen) => [new RegExp(`\\(${screen}/3\\).*Enter: continue`, "s"), ""]),
      [/3 steps left>/, "fail 1,2,3"],
      [/Solved!.*Enter: continue/s, ""],
      [/Question 1.*c\)/s, "c"],
      [/Question 2.*b\)/s, "b"],
      [/Question 3.*b\)/s, "a"],
      [/Which lesson/, "q"],
    ];
    assert.match(await runOnConsole(["zk-elect learn 1"], { rows: 100, replies }), /exit code 0/);
    const [user] = readdirSync(join(drive, "users")).filter((name) => name !== "Public");
    const saved = readFileSync(join(drive, "users", user, "AppData/Local/zk-elect/learn.json"), "utf8");
    assert.match(saved, /"right":3,"of":3/);
    const list = await runOnConsole(["zk-elect learn"], { rows: 100, replies: [[/Which lesson/, "q"]] });
    assert.match(list, /Enter: lesson 2/);
  });

  test("simulate --play takes a step that the console has recalled and edited, also in Chinese", async () => {
    const replies = [
      [/Row 0 of 1/, "fial 3"],
      [/not understood/, ["Up", "Left", "Left", "Left", "BSpace", "BSpace", "ai"]],
      [/Row 2 of 5/, ["S3宕机", "BSpace", "BSpace", "恢复"]],
      [/S3 is back/, "q"],
    ];
    const shown = await runOnConsole(["zk-elect simulate --servers 3 --leader 3 --play"], { replies });
    assertShows(shown, "--servers 3 --leader 3 --then --fail 3 --start S3 exit code 0");
  });

  for (const [locale, lang] of Object.entries({ zh_CN: "zh-CN", zh_TW: "zh-TW", de_DE: "en" })) {
    test(`the system's language ${locale} selects ${lang}`, () => {
      assert.deepEqual(runRedirected("zk-elect simulate", `${locale}.UTF-8`), runOnLinux(`simulate --lang ${lang}`));
    });
  }

  test("-o replaces a file, and leaves no other file", () => {
    writeFileSync(join(work, "my files/table.txt"), "old");
    assert.equal(runRedirected('zk-elect simulate -o "my files\\table.txt"').code, 0);
    assert.equal(readFileSync(join(work, "my files/table.txt"), "utf8"), runOnLinux("simulate").out);
    assert.deepEqual(readdirSync(join(work, "my files")).sort(), ["five.yaml", "table.txt"]);
  });

  for (const [typed, onLinux = typed.replaceAll("\\", "/")] of [
    ["diagnose logs\\prod"],
    ["diagnose .\\logs\\prod\\"],
    ["diagnose logs\\prod\\*.log logs\\prod\\zoo-?.cfg"],
    ["diagnose logs\\prod\\*.LOG", "diagnose logs/prod/*.log"],
    ["diagnose logs\\prod.tgz\\prod"],
    ["trace logs\\*\\zookeeper-5.log --list"],
    ["trace logs\\prod\\zoo-1.cfg logs\\prod\\zookeeper-1.log --list"],
  ]) {
    test(typed, () => {
      const expected = runOnLinux(onLinux);
      assert.notEqual(expected.out, "", expected.err);
      assert.deepEqual(runRedirected(`zk-elect ${typed}`), expected);
    });
  }

  for (const [line, read = parseJson] of [
    ["simulate --json"],
    ["explain five-server-restart --json"],
    ["table run.ndjson --json"],
    ["trace logs/crash"],
    ["trace logs/crash --list --json"],
    ["diagnose logs/prod --json"],
    ["compare --protocols raft --json"],
    ["check --json"],
    ["learn 1 --json"],
    ["quiz --json"],
    ["rules epoch --json"],
    ["scenarios --json"],
    ["schema cluster"],
    ["scenarios raft-pre-vote", parse],
  ]) {
    test(`redirected, ${line} prints the same values in ASCII`, () => {
      const { out } = runRedirected(`zk-elect ${line} --lang zh-CN`);
      assert.match(out, /^\p{ASCII}+$/u);
      assert.deepEqual(read(out), read(runOnLinux(`${line} --lang zh-CN`).out));
    });
  }

  test("redirected, status prints the same values in ASCII", async () => {
    const server = await startRecordedServer();
    try {
      const line = `status 127.0.0.1:${server.port} --json --timeout 30000 --lang zh-CN`;
      const { out } = runRedirected(`zk-elect ${line}`);
      assert.match(out, /^\p{ASCII}+$/u);
      assert.match(out, /"STANDALONE"/);
      assert.deepEqual(parseJson(out), parseJson(runOnLinux(line).out));
    } finally {
      await server.stop();
    }
  });

  test("a glob can start at the root of a drive", () => {
    const { out } = runRedirected("zk-elect diagnose C:\\w*k\\logs\\prod\\*.log --json");
    assert.equal(out.replaceAll("C:/work/", ""), runOnLinux("diagnose logs/prod/*.log --json").out);
  });

  test("no npm script needs a POSIX shell", () => {
    const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
    for (const script of Object.values(scripts)) assert.doesNotMatch(script, /(?:^|&& )(?:\w+=|rm |cp |\.\/)|['$;]/);
  });
});
