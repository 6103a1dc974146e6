/** Tests scenarios and traces that are compressed, and binary documents such as spreadsheets. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { gzipSync } from "node:zlib";
import { afterAll, expect } from "vitest";
import { runIn } from "../../cli/fake-io.ts";
import { runProgram } from "../../cli/run-program.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { tarOf, zipOf } from "../archives/build-archive.ts";

const folder = mkdtempSync(join(tmpdir(), "packed-"));
afterAll(() => rmSync(folder, { recursive: true }));

const text = "servers: 3\n";
/** Returns the first bytes of a zip file whose first entry is named `member`. */
const zip = (member: string) => `PK\x03\x04${"\0".repeat(26)}${member}`;

sampleEach([
  [
    "cluster.xlsx",
    zip("[Content_Types].xml"),
    "this input is a document (Office), not a text file; save it as plain text, or as CSV if it is a table",
  ],
  [
    "cluster.rtf",
    "{\\rtf1 servers: 3}",
    "this input is a document (RTF), not a text file; save it as plain text, or as CSV if it is a table",
  ],
  ["slide.png", "\x89PNG\r\n", "this input is an image (PNG); only text files can be read"],
  [
    "cluster.bz2",
    "BZh9",
    "this input is compressed with bzip2, which is not supported; unpack it first: bzip2 -dk cluster.bz2",
  ],
])("every command names the file type of %s", async (name, content, problem) => {
  writeFileSync(join(folder, name), Buffer.from(content, "latin1"));
  for (const command of ["simulate", "explain", "table", "compare"]) {
    expect(await runIn(folder, [command, name])).toEqual({ code: 2, out: "", err: `zk-elect: ${name}: ${problem}\n` });
  }
});

slowTest("commands that do not read logs ask the user to unpack an archive", async () => {
  writeFileSync(join(folder, "cluster.zip"), zipOf({ "cluster.yaml": text }));
  writeFileSync(join(folder, "cluster.tgz"), gzipSync(tarOf({ "cluster.yaml": text })));
  for (const command of ["simulate", "table", "compare"]) {
    const { err } = await runIn(folder, [command, "cluster.zip"]);
    expect(err).toContain(
      "this input is compressed with zip, which is not supported; unpack it first: unzip cluster.zip\n",
    );
    expect((await runIn(folder, [command, "cluster.tgz"])).err).toContain("unpack it first: tar xf cluster.tgz\n");
  }
  expect((await runIn(folder, ["explain", "cluster.zip"])).err).toContain("cluster.zip: this input contains no logs");
});

slowTest("gzip is read, from a file and from standard input", async () => {
  writeFileSync(join(folder, "plain.yaml"), text);
  writeFileSync(join(folder, "packed.yaml.gz"), gzipSync(text));
  const { out } = await runIn(folder, ["simulate", "plain.yaml"]);
  expect((await runIn(folder, ["simulate", "packed.yaml.gz"])).out).toBe(out);
  expect((await runProgram(["simulate", "-"], { input: Readable.from([gzipSync(text)]) })).out).toBe(out);
});
