/** Gives the same files to the commands and to the library, and expects the same output or the same error. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import * as zk from "../../src/index.ts";
import { runIn } from "../cli/fake-io.ts";

type Files = Record<string, string | Uint8Array>;

/** Runs a command with the files as its arguments. Returns its output, or its errors if it refuses the input. */
async function runCommand(files: Files, command: string, ...options: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const { code, out, err } = await runIn(folder, [command, ...Object.keys(files), ...options]);
  return code === 2 ? err.replace(/^zk-elect: /gm, "") : out;
}

/** Returns the library's output, or the message of its InputError. */
function outputOrError(result: Promise<string>): Promise<string> {
  return result.catch((error: unknown) => {
    if (error instanceof zk.InputError) return `${error.message}\n`;
    throw error;
  });
}

const answer = (host: string, mode: string) =>
  `$ echo srvr | nc ${host} 2181\nZookeeper version: 3.8.4\nLatency min/avg/max: 0/0.0/0\nZxid: 0x100000008\nMode: ${mode}\nNode count: 5\n`;
const recording = join(import.meta.dirname, "../../fixtures/logs/leader-crash");
const recorded = (extension: string): Files =>
  Object.fromEntries(
    readdirSync(recording)
      .filter((name) => name.endsWith(extension))
      .sort()
      .map((name) => [name, readFileSync(join(recording, name))]),
  );
const [logs, configs] = [recorded(".log"), recorded(".cfg")];
const log = readFileSync(join(recording, "zookeeper-5.log"));
const service = (id: number) =>
  `  zoo${id}:\n    image: zookeeper:3.8\n    env_file: absent.env\n    environment:\n      ZOO_MY_ID: ${id}\n`;

const diagnoseCases: Record<string, Files> = {
  "logs and configurations": { ...logs, ...configs },
  configurations: configs,
  "answers to srvr": { "srvr.txt": answer("zk2", "leader") + answer("zk3", "leader") },
  "a process list": { "jps.txt": "[root@zk1 ~]# jps\n2481 Jps\n" },
  "epoch files": { currentEpoch: "5", acceptedEpoch: "3" },
  "a gzipped log": { "zk5.log.gz": gzipSync(log) },
  "a gzipped log that is cut off": { "zk5.log.gz": gzipSync(log).subarray(0, -200) },
  "a compose file whose env_file is absent": { "compose.yml": `services:\n${[1, 2, 3].map(service).join("")}` },
  "a transaction log": { "log.100000001": "ZKLG\0\0\0\x02" },
  "a PDF and other text": { "a.pdf": "%PDF-1.7", "notes.txt": "hello\n" },
  "an empty file": { "zk1.log": "" },
};

test.each(Object.entries(diagnoseCases))("diagnose gives the same result for %s", async (_, files) => {
  expect(await outputOrError(zk.diagnose(files, { format: "json" }))).toBe(
    await runCommand(files, "diagnose", "--json"),
  );
});

const scenarios = {
  "cluster.yaml": "servers:\n  - { sid: 1, zxid: 9 }\n  - { sid: 2, zxid: 8 }\n  - { sid: 3, zxid: 8 }\n",
  "cluster.json": '{ "servers": 5, "leader": 3, "steps": [{ "fail": [3] }] }',
  "zoo.cfg": [1, 2, 3].map((sid) => `server.${sid}=zk${sid}:2888:3888\n`).join(""),
  "table.md": "| sid | zxid |\n| --- | --- |\n| 1 | 7 |\n| 2 | 9 |\n| 3 | 8 |\n",
  "exercise.txt": "Five servers, S3 leads. S3 crashes. Who leads?",
};

test.each(Object.entries(scenarios))(
  "simulate, explain and compare give the same results for %s",
  async (name, text) => {
    const files = { [name]: text };
    const cluster = await zk.readScenario(text, name);
    expect(zk.traceText(await zk.run(cluster))).toBe(await runCommand(files, "simulate", "--json"));
    expect(await zk.table(cluster)).toBe(await runCommand(files, "simulate"));
    expect(await zk.explain(cluster, { language: "zh-CN" })).toBe(
      await runCommand(files, "explain", "--lang", "zh-CN"),
    );
    expect(await zk.compare(cluster, { format: "csv" })).toBe(await runCommand(files, "compare", "--format", "csv"));
  },
);

test("a protocol and its settings change a scenario in the same way", async () => {
  const text = scenarios["cluster.json"];
  const run = await zk.run(await zk.readScenario(text, "a.json"), { protocol: "raft", set: "raft.preVote=true" });
  const options = ["--protocol", "raft", "--set", "raft.preVote=true", "--json"];
  expect(zk.traceText(run)).toBe(await runCommand({ "a.json": text }, "simulate", ...options));
});

test("an invalid scenario gives the same error", async () => {
  const text = "servers: 3\nleader: 7\n";
  const error = await outputOrError(zk.readScenario(text, "bad.yaml").then((cluster) => zk.table(cluster)));
  expect(error).toMatch(/^bad\.yaml:2/);
  expect(error).toBe(await runCommand({ "bad.yaml": text }, "simulate"));
});

test.each(["zookeeper", "raft"])("table and explain give the same results for a saved %s trace", async (protocol) => {
  const text = zk.traceText(await zk.run("five-server-restart", { protocol }));
  const lines = [];
  for await (const line of zk.readTrace([text])) lines.push(line);
  const run = { header: lines[0], events: lines.slice(1, -1), result: lines.at(-1) } as zk.Run;
  const files = { "run.ndjson": text };
  expect(await zk.table(run)).toBe(await runCommand(files, "table"));
  expect(await zk.explain(run)).toBe(await runCommand(files, "explain"));
});

test.each<[string, zk.TraceLogsOptions, string[]]>([
  ["the last elections", {}, []],
  ["one election", { election: 1 }, ["--election", "1"]],
  ["all elections", { all: true }, ["--all"]],
])("trace gives the same result for %s in logs", async (_, options, flags) => {
  expect(zk.traceText(await zk.traceLogs(logs, options))).toBe(await runCommand(logs, "trace", "--json", ...flags));
});

test("explain gives the same result for logs", async () => {
  expect(await zk.explain(await zk.traceLogs(logs))).toBe(await runCommand(logs, "explain"));
});

test("an InputError always has a problem and a message", () => {
  const { problems, message } = new zk.InputError([]);
  expect(problems).toHaveLength(1);
  expect(message).not.toBe("");
});
