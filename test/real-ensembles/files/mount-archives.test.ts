import { describe, expect, test } from "vitest";
import { decodeAllText } from "../../../src/real-ensembles/diagnose/input/peek.ts";
import { findLogs, openLog } from "../../../src/real-ensembles/files/find-log-files.ts";
import { mountArchives } from "../../../src/real-ensembles/files/mount-archives.ts";
import { createContext, type Files, refusalOf, type Setup } from "../../support/machine.ts";
import { sampleEach } from "../../support/tiers.ts";
import { tarOf } from "../archives/build-archive.ts";
import { cfg } from "../diagnose/support/log-builder.ts";
import { inFolder, serverLog, zooCfg } from "../inputs.ts";

/** Returns the text of each log and configuration that the arguments lead to. */
async function readAll(args: string, files: Files, setup: Setup = {}) {
  const { io: baseIo, notes, notify } = createContext(files, setup);
  const io = await mountArchives(args.split(" "), baseIo, notify);
  const texts: Record<string, string> = {};
  for (const file of findLogs(args.split(" "), io, (name) => name.endsWith(".cfg")))
    texts[file] = await decodeAllText(openLog(file, io, () => {}).chunks);
  return { texts, paths: Object.keys(texts), notes };
}

const logs = { "zk1.log": "one\n", "old/zk2.log": "two\n" };
const archive = tarOf(logs);

sampleEach<[string, string, Files, Setup]>([
  ["a.tar", "a.tar", { "a.tar": archive }, {}],
  ["a.tar/ ./a.tar", "a.tar", { "a.tar": archive }, {}],
  ["download", "download", { download: archive }, {}],
  ["case", "case/a.tar", { "case/a.tar": archive, "case/notes.md": "" }, {}],
  ["*.tar", "a.tar", { "a.tar": archive }, {}],
  ["case/*.tar", "case/a.tar", { "case/a.tar": archive }, {}],
  ["*/a.tar", "case/a.tar", { "case/a.tar": archive }, {}],
  ["a.tar/old a.tar/*.log", "a.tar", { "a.tar": archive }, {}],
  ["all.tar", "all.tar/a.tar", { "all.tar": tarOf({ "a.tar": archive, "b.bin": archive }) }, {}],
  ["tty.tar", "tty.tar", { "tty.tar": Buffer.concat([Buffer.from("tar: Removing leading /\n"), archive]) }, {}],
  ["parts", "parts/a.tar", { "parts/a.tar": archive, "parts/a.tar.aa": "part" }, {}],
  ["-", "-", {}, { stdin: archive }],
  ["pipe", "pipe", { pipe: archive }, { pipes: ["pipe"] }],
])("the arguments %s read %s like a folder", async (args, folder, files, setup) => {
  const { texts, notes } = await readAll(args, files, setup);
  expect(texts).toEqual(inFolder(folder, logs));
  expect(notes).toEqual([]);
});

test("files and pipes next to an archive keep all their text", async () => {
  const plain = { pipe: "three\n", "zk4.log": "four\n", "case/text.zip": "five\n", "case/zk6.log": "" };
  const stdin = "line\n".repeat(500);
  const { texts } = await readAll(
    "a.tar - pipe zk4.log case",
    { "a.tar": archive, ...plain },
    { stdin, pipes: ["pipe"] },
  );
  expect(texts).toEqual({ ...inFolder("a.tar", logs), ...plain, "-": stdin });
});

test("the search for an archive waits for only one line of a live log", async () => {
  let lines = 0;
  async function* part() {
    while (++lines < 10) yield Buffer.from("line\n");
  }
  const { io, notify } = createContext({}, { stdin: "" });
  await mountArchives(["-"], { ...io, raw: () => ({ length: undefined, part }) }, notify);
  expect(lines).toBe(1);
});

test.each<[string, RegExp, Files]>([
  ["a.tar.aa", /^a.tar.aa: .* split archive/, { "a.tar.aa": "part", "a.tar": archive }],
  ["case", /^case\/a.tar.aa: .* split archive/, { "case/a.tar.aa": "part", "case/zk.log": "" }],
  ["a.zip", /^a.zip: .* split archive/, { "a.zip": "end", "a.z01": "part" }],
  ["a.tar", /^a.tar\/b.tar\/c.tar: /, { "a.tar": tarOf({ "b.tar": tarOf({ "c.tar": archive, "zk.log": "" }) }) }],
])("%s is refused with %s", async (args, error, files) => {
  expect(await refusalOf(() => readAll(args, files))).toMatch(error);
});

test.each([
  ["zk2.log", ["zk1.log", "zk2.log"]],
  ["zoo.cfg", ["zk1.log"]],
])("an archive that ends within %s gives %j and a warning, even inside another", async (name, kept) => {
  const cut = tarOf({ "zk1.log": "one\n", [name]: zooCfg }).subarray(0, 3 * 512 + 50);
  for (const [file, bytes] of [
    ["a.tar", cut],
    ["a.tar/b.tar", tarOf({ "b.tar": cut })],
  ] as const) {
    const { paths, notes } = await readAll("a.tar", { "a.tar": bytes });
    expect(paths).toEqual(kept.map((path) => `${file}/${path}`));
    expect(notes).toMatchObject([{ file, kind: "broken-archive" }]);
  }
});

describe("a software download", () => {
  const software = { "lib/zookeeper.jar": "", "test.cfg": "" };
  const folder = { "zk1.log": "", "a.tar": tarOf(software) };

  test("is read only if the user names it", async () => {
    expect((await readAll(".", folder)).paths).toEqual(["./zk1.log"]);
    expect((await readAll("all.tar", { "all.tar": tarOf(folder) })).paths).toEqual(["all.tar/zk1.log"]);
    expect((await readAll("a.tar", folder)).paths).toEqual(["a.tar/test.cfg"]);
  });

  test.each(["conf/zoo.cfg", "data/myid", "logs/zk.log"])("with %s is a server's installation", async (file) => {
    expect((await readAll(".", { "a.tar": tarOf({ ...software, [file]: "" }) })).paths).toContain("./a.tar/test.cfg");
  });
});

describe("a configuration in an archive", () => {
  const older = { "zoo.cfg": cfg([1, 2]) };
  const current = { "zk1/zoo.cfg": zooCfg, "zk1/zk.log": serverLog(1) };

  sampleEach<[string, string, Files, Files, number]>([
    ["differs from the server's own", "zk1", older, current, 1],
    ["equals one of the server's own", "zk1", { "zoo.cfg": zooCfg }, { ...current, "zk1/zz.cfg": cfg([1]) }, 0],
    ["differs from a named file", "zk1 conf/zk1.cfg", older, { "conf/zk1.cfg": zooCfg, "zk1/zk.log": "" }, 1],
    [
      "comes with an older log of that server",
      "zk1",
      { ...older, "zk.log": serverLog(1, 9), "gc.log": "GC", "issue.md": serverLog(2) },
      current,
      1,
    ],
  ])("is skipped if it %s", async (_, args, packed, unpacked, noteCount) => {
    const { paths, notes } = await readAll(args, { ...unpacked, "zk1/a.tar": tarOf({ ...packed, "a.log": "" }) });
    expect(paths).toContain("zk1/a.tar/a.log");
    expect(paths).not.toContain("zk1/a.tar/zoo.cfg");
    expect(notes).toEqual(Array(noteCount).fill({ file: "zk1/a.tar", kind: "older-config", args: [1] }));
  });

  test.each<[string, string, Files, Files]>([
    ["the user names the archive", "zk1 zk1/a.tar", older, current],
    [
      "the archive has another server's log",
      "zk1",
      { ...older, "a.log": serverLog(1), "b.log": serverLog(2) },
      current,
    ],
    ["the one outside is another server's", "zk1 zk2", older, { "zk2/zoo.cfg": zooCfg }],
    [
      "the files outside only resemble one",
      "zk1",
      older,
      { "zk1/zoo_sample.cfg": zooCfg, "zk1/issue.md": zooCfg, "zk1/web.cfg": "port=80" },
    ],
  ])("is read if %s", async (_, args, packed, unpacked) => {
    const { paths, notes } = await readAll(args, { ...unpacked, "zk1/a.tar": tarOf(packed) });
    expect(paths).toContain("zk1/a.tar/zoo.cfg");
    expect(notes).toEqual([]);
  });
});
