/** input/middle-files.test.ts checks how much of a file stays in memory. */
import { expect, test } from "vitest";
import { diagnose } from "../../../../../src/library/logs.ts";
import { TailBuffer } from "../../../../../src/real-ensembles/diagnose/evidence/server-log/tail-buffer.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { aborts, diskFull, type Line, logText, start } from "./lines.ts";

const version = (release: string) => `Server environment:zookeeper.version=${release}-a`;
const logOfContainer = (name: string, sid: number, ...lines: Line[]) =>
  logText(sid, lines).replace(/^(?=.)/gm, `${name} | `);
const filler = Array(100).fill("word ".repeat(200));
const failure = logOfContainer("zoo2", 2, start, aborts(diskFull));

async function reportOnChunks(...chunks: string[]) {
  async function* read() {
    for (const chunk of chunks) yield Buffer.from(chunk);
  }
  return JSON.parse(await diagnose({ "compose.log": read() }, { format: "json" }));
}

const releasesIn = async (...chunks: string[]) => (await reportOnChunks(...chunks)).situation.releases;

test("the end of a long log is read across chunks", async () => {
  const clientError = {
    text: "Client session timed out, have not heard from server in 4000ms",
    thread: "main-SendThread(zk1:2181):ClientCnxn",
  };
  const chunks = [filler, clientError, "other"].map((lines) => logText(2, lines).replaceAll("[myid:2] ", ""));
  const report = await reportOnChunks(...chunks);
  expect(report.findings).toMatchObject([{ evidence: [{ line: 101 }] }]);
  expect(report).toEqual(await reportOnChunks(chunks.join("")));
});

test("each container has its last release, even if a chunk ends inside the line", async () => {
  const text =
    logOfContainer("zoo1", 1, start, filler, version("3.6.4"), version("?")) +
    logOfContainer("zoo2", 2, version("3.5.9"), filler, version("3.8.4"));
  expect(await releasesIn(text.slice(0, -5), text.slice(-5), failure)).toEqual(["3.6.4", "3.8.4"]);
});

test("a file that is read twice is in the tail once", async () => {
  async function* read() {
    yield Buffer.from(failure);
  }
  const tail = new TailBuffer();
  for await (const _ of tail.watch(read()));
  for await (const _ of tail.watch(read()));
  expect([tail.text, tail.isWhole]).toEqual([failure, true]);
});

slowTest("the report stops growing with the releases in a damaged log", async () => {
  const lines = Array.from({ length: 1200 }, (_, index) => `c${index} | ${version(`3.8.${index}`)}\n`);
  const releases = await releasesIn(failure, lines.join(""));
  expect(releases).toContain("3.8.4");
  expect(releases).toEqual(await releasesIn(failure, lines.slice(0, 1100).join("")));
});
