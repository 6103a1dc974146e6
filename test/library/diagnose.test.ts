import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import * as zk from "../../src/index.ts";
import { runIn } from "../cli/fake-io.ts";

const answer = (host: string, mode: string) =>
  `$ echo srvr | nc ${host} 2181\nZookeeper version: 3.8.4\nLatency min/avg/max: 0/0.0/0\nZxid: 0x100000008\nMode: ${mode}\nNode count: 5\n`;
const log = readFileSync(join(import.meta.dirname, "../../fixtures/logs/leader-crash/zookeeper-5.log"));
const service = (id: number) =>
  `  zoo${id}:\n    image: zookeeper:3.8\n    env_file: absent.env\n    environment:\n      ZOO_MY_ID: ${id}\n`;

const cases: Record<string, Record<string, string | Uint8Array>> = {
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

test.each(Object.entries(cases))("the library and the command agree on %s", async (_, files) => {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  const { code, out, err } = await runIn(folder, ["diagnose", ...Object.keys(files), "--json"]);
  const result = await zk.diagnose(files, { format: "json" }).catch((error: Error) => `${error.message}\n`);
  expect(result).toBe(code === 2 ? err.replace(/^zk-elect: /gm, "") : out);
});

test("an InputError always has a problem and a message", () => {
  const { problems, message } = new zk.InputError([]);
  expect(problems).toHaveLength(1);
  expect(message).not.toBe("");
});
