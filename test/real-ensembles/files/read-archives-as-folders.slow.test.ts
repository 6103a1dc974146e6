/** Tests reading logs from tar and zip archives. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { MemoryBudget } from "../../../src/real-ensembles/archives/archive.ts";
import { openArchive } from "../../../src/real-ensembles/archives/open-archive.ts";
import type { Diagnosis } from "../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { runIn } from "../../cli/fake-io.ts";
import { sample, slowTest } from "../../support/tiers.ts";
import { tarOf, zipOf } from "../archives/build-archive.ts";

const recording = join(import.meta.dirname, "../../../fixtures/logs/leader-crash");
const readRecordedFile = (file: string) => readFileSync(join(recording, file));

let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "archives-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

let folderCount = 0;
/** Writes files into a new folder, and returns the folder. */
function writeTestFolder(files: Record<string, string | Uint8Array>): string {
  const name = `case-${++folderCount}`;
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name, file)), { recursive: true });
    writeFileSync(join(folder, name, file), content);
  }
  return join(folder, name);
}

/** The log and zoo.cfg of five servers, with one directory per server. */
const fiveServerFiles = Object.fromEntries(
  [1, 2, 3, 4, 5].flatMap((sid) => [
    [`zk${sid}/zookeeper.log`, readRecordedFile(`zookeeper-${sid}.log`)],
    [`zk${sid}/zoo.cfg`, readRecordedFile(`zoo-${sid}.cfg`)],
  ]),
);

const lookingLine = (sid: number) =>
  `2026-11-22 08:00:0${sid},000 [myid:${sid}] - INFO  [main:QuorumPeer@1159] - LOOKING\n`;
const unreachable = "Cannot open channel to 3 at election address zk3/<unresolved>:3888";
const failingLog = `${lookingLine(1)}2026-11-22 08:00:02,000 [myid:1] - WARN  [main:QuorumCnxManager@401] - ${unreachable}
java.net.UnknownHostException: zk3
`;

describe("an archive is read like a directory", () => {
  test.each(
    sample(
      [
        ["zk-logs.tar.gz", gzipSync(tarOf(fiveServerFiles))],
        ["logs.tar", tarOf(fiveServerFiles)],
        ["logs.zip", zipOf(fiveServerFiles)],
        ["long.zip", zipOf(fiveServerFiles, true)],
      ],
      1,
    ),
  )("%s gives the same output as its unpacked files", async (name, bytes) => {
    const cwd = writeTestFolder({
      [name]: bytes,
      ...Object.fromEntries(Object.entries(fiveServerFiles).map(([at, text]) => [`b/${at}`, text])),
    });
    // The report cites each log by its path, whose first folders differ.
    const diagnose = async (args: string[], stdin?: Uint8Array) => {
      const result = await runIn(cwd, ["diagnose", ...args], stdin);
      return { ...result, out: result.out.replace(/\s+\(\S*?(?=zk\d\/)/g, " (") };
    };
    const wanted = await diagnose(["b"]);
    expect(wanted).toMatchObject({ code: 0, err: "" });
    for (const named of [[name], [`*${name.slice(4)}`], [`./${name}/`]]) expect(await diagnose(named)).toEqual(wanted);
    expect(await diagnose(["-"], bytes)).toEqual(wanted);
    expect(await diagnose([], bytes)).toEqual(wanted);
    const { out } = await runIn(cwd, ["trace", "b", "--list"]);
    expect((await runIn(cwd, ["trace", name, "--list"])).out).toBe(out);
    expect((await runIn(cwd, ["trace", "-", "--list"], bytes)).out).toBe(out);
    const explained = await runIn(cwd, ["explain", "b"]);
    expect(explained.out).toContain("S5 leads");
    expect((await runIn(cwd, ["explain", name])).out).toBe(explained.out);
    expect((await runIn(cwd, ["explain", "-"], bytes)).out).toBe(explained.out);
  });

  test("reported locations are paths inside the archive, which work as arguments", async () => {
    const cwd = writeTestFolder({ "zk-logs.tar.gz": gzipSync(tarOf({ "./zk1/zookeeper.log": failingLog })) });
    const { code, out } = await runIn(cwd, ["diagnose", "zk-logs.tar.gz"]);
    expect(code).toBe(1);
    expect(out).toContain(`  zk-logs.tar.gz/zk1/zookeeper.log:2  ${unreachable}`);
    for (const path of ["zk-logs.tar.gz/zk1", "zk-logs.tar.gz/zk1/zookeeper.log"]) {
      expect(await runIn(cwd, ["diagnose", path])).toEqual({ code, out, err: "" });
    }
    expect((await runIn(cwd, ["diagnose", "."])).out).toContain("  ./zk-logs.tar.gz/zk1/zookeeper.log:2  ");
  });

  test("with one archive per server, the archive's name identifies the server", async () => {
    const log = (sid: number) => readRecordedFile(`zookeeper-${sid}.log`);
    const cwd = writeTestFolder(
      Object.fromEntries(
        [1, 2, 3, 4, 5].map((sid) => [`zk${sid}.tgz`, gzipSync(tarOf({ "zookeeper.log": log(sid) }))]),
      ),
    );
    expect((await runIn(cwd, ["diagnose", "."])).out).toContain("5 logs of 5 servers");
  });

  test("per-server archives can be nested in another archive", async () => {
    const inner = (sid: number) => ({ "log/zookeeper.log": readRecordedFile(`zookeeper-${sid}.log`) });
    const collected = Object.fromEntries([1, 2, 3].map((sid) => [`all/zk${sid}.tgz`, gzipSync(tarOf(inner(sid)))]));
    const all = { ...collected, "all/zk4.zip": zipOf(inner(4)), "all/zk5.tar": tarOf(inner(5)) };
    const cwd = writeTestFolder({ "a.tar": tarOf(all), "a.tgz": gzipSync(tarOf(all)), "a.zip": zipOf(all) });
    for (const name of ["a.tar", "a.tgz", "a.zip"]) {
      const { code, out, err } = await runIn(cwd, ["diagnose", name]);
      expect({ code, err }).toEqual({ code: 0, err: "" });
      expect(out).toContain("5 logs of 5 servers");
      expect((await runIn(cwd, ["diagnose", `${name}/all/zk4.zip`])).out).toContain("Checked 1 log of 1 server");
    }
  });

  test("compressed, rolled and oddly named logs are found in it", async () => {
    const cwd = writeTestFolder({
      "logs.tgz": gzipSync(
        tarOf({
          "a/zk1.log.1": lookingLine(1),
          "a/zk2.log.gz": gzipSync(lookingLine(2)),
          "a/zk-3": lookingLine(3),
          "a/.zk4.log": "",
        }),
      ),
    });
    expect((await runIn(cwd, ["diagnose", "logs.tgz"])).out).toContain("3 logs of 3 servers");
  });

  test("long logs are read concurrently to their ends", async () => {
    const filler = "2026-11-22 08:00:05,000 [myid:1] - INFO  [main:Learner@1] - nothing of interest\n".repeat(20_000);
    const cwd = writeTestFolder({
      "logs.tar.gz": gzipSync(
        tarOf({ "zk1.log": `${lookingLine(1)}${filler}${failingLog}`, "zk2.log": `${lookingLine(2)}${filler}` }),
      ),
    });
    expect((await runIn(cwd, ["diagnose", "logs.tar.gz"])).out).toContain(
      "logs.tar.gz/zk1.log:20003  Cannot open channel",
    );
  });

  slowTest("out-of-order members are cached within the memory budget, and otherwise read again", async () => {
    const texts = Object.fromEntries(
      [3, 1, 4, 2].map((at) => [`zk${at}.log`, `line ${at} of a log\n`.repeat(200_000 * at)]),
    );
    const packed = gzipSync(tarOf(texts));
    const part = async function* (from: number, to = packed.length) {
      for (let at = from; at < to; at += 10_000) yield packed.subarray(at, Math.min(to, at + 10_000));
    };
    for (const room of [new MemoryBudget(), new MemoryBudget(40_000), new MemoryBudget(0)]) {
      const { contents } = await openArchive("a.tgz", { length: packed.length, part }, "tar.gz", room);
      for (const [name, text] of Object.entries(texts).sort()) {
        const pieces: Uint8Array[] = [];
        for await (const piece of contents.read(name, name)) pieces.push(new Uint8Array(piece));
        expect(Buffer.concat(pieces).equals(Buffer.from(text))).toBe(true);
      }
    }
  });

  const config = (host: string) =>
    `dataDir=/data\n${[1, 2, 3].map((sid) => `server.${sid}=${host}${sid}:2888:3888\n`).join("")}`;

  const standaloneLine =
    "2026-11-22 08:00:00,000 [myid:] - WARN  [main:QuorumPeerMain@139] - Either no config or no quorum defined in config, running in standalone mode\n";

  test.each([
    ["an ensemble", fiveServerFiles],
    ["a standalone server", { "zookeeper.log": Buffer.from(standaloneLine) }],
  ])("the files of %s count once if they are both inside and next to an archive", async (_, files) => {
    const summarize = async (cwd: string) => {
      const { code, out } = await runIn(cwd, ["diagnose", ".", "--json"]);
      const { findings, service, looked } = JSON.parse(out) as Diagnosis;
      return { code, service, configs: looked.configs, findings: findings.map(({ kind, count }) => ({ kind, count })) };
    };
    const alone = await summarize(writeTestFolder(files));
    const { findings, ...both } = await summarize(writeTestFolder({ ...files, "logs.tgz": gzipSync(tarOf(files)) }));
    expect(findings.map(({ kind }) => kind)).toContain("log-copy");
    expect({ ...both, findings: findings.filter(({ kind }) => kind !== "log-copy") }).toEqual(alone);
  });

  test("an archived log that only begins like a longer one next to it is read", async () => {
    const start = lookingLine(1).repeat(2000);
    const archive = gzipSync(tarOf({ "zk1.log": start + failingLog }));
    const cwd = writeTestFolder({ "zk1.log": start + lookingLine(1).repeat(10), "logs.tgz": archive });
    expect((await runIn(cwd, ["diagnose", "."])).out).toContain(unreachable);
  });

  test("an older configuration in it is read only if the archive is named or belongs to another server", async () => {
    const backup = gzipSync(
      tarOf({ "etc/zoo.cfg": config("old-host-"), "apt/history.log": "Start-Date: 2025-11-01\n" }),
    );
    const cwd = writeTestFolder({ "zk1.log": lookingLine(1), "conf/zoo.cfg": config("zk"), "backup-2025.tgz": backup });
    const note =
      "skipped the configuration in this archive, because the configuration outside the archive is probably newer";
    const { out, err } = await runIn(cwd, ["diagnose", "."]);
    expect(err).toContain(
      `zk-elect: ./backup-2025.tgz: note: ${note}. To read the skipped file, name the archive directly on the command line\n`,
    );
    expect(out).toContain("1 log of 1 server and 1 configuration");
    expect((await runIn(cwd, ["diagnose", ".", "backup-2025.tgz"])).out).toContain("server.1=old-host-1");
    for (const others of [
      { "zk2-conf.tgz": backup },
      { "b.tgz": gzipSync(tarOf({ "etc/zoo.cfg": config("old-host-"), "zoo.log": `${lookingLine(2)}` })) },
    ]) {
      const all = writeTestFolder({ "zk1.log": lookingLine(1), "conf/zoo.cfg": config("zk"), ...others });
      expect((await runIn(all, ["diagnose", "."])).out).toContain("server.1=old-host-1");
    }
  });

  test("a release's sample configuration is used only if there is nothing else", async () => {
    const release = "apache-zookeeper-3.8.4-bin/conf/zoo_sample.cfg";
    const cwd = writeTestFolder({
      "zk1.log": lookingLine(1),
      [release]: "tickTime=2000\ndataDir=/tmp/zookeeper\nclientPort=2181\n",
    });
    expect((await runIn(cwd, ["diagnose", "."])).out).not.toContain("configuration");
    for (const path of ["apache-zookeeper-3.8.4-bin", release]) {
      expect((await runIn(cwd, ["diagnose", path])).out).toContain("1 configuration");
    }
  });

  test("a software distribution next to the logs is skipped", async () => {
    const release = gzipSync(tarOf({ "zookeeper/conf/zoo_sample.cfg": "dataDir=/tmp/zookeeper\nserver.1=nowhere\n" }));
    const cwd = writeTestFolder({
      "apache-zookeeper-3.8.4-bin.tar.gz": release,
      "zk1.log": failingLog,
      "dist.tgz": release,
    });
    expect((await runIn(cwd, ["diagnose", "."])).out).toContain("in 1 log of 1 server ");
    // An archive of a server's folder also contains ZooKeeper's own files. Its logs must still be read.
    const folder = { "lib/zookeeper.jar": "PK", "conf/zoo_sample.cfg": "", "logs/zookeeper.out": failingLog };
    for (const name of ["zk1.tgz", "zookeeper-3.8.4-logs.tar.gz"]) {
      const { out } = await runIn(writeTestFolder({ [name]: gzipSync(tarOf(folder)) }), ["diagnose", "."]);
      expect(out).toContain(`  ./${name}/logs/zookeeper.out:2  `);
    }
  });
});

describe("names in archives", () => {
  const shown = async (...members: Parameters<typeof tarOf>[0] & unknown[]) => {
    const { out } = await runIn(writeTestFolder({ "a.tar": tarOf(members) }), ["diagnose", "a.tar"]);
    return [...out.matchAll(/^ {2}(\S+):2 {2}Cannot open/gm)].map(([, place]) => place);
  };

  test.each([
    ["/var/log/zk.log", "a.tar/var/log/zk.log"],
    ["../../etc/./zk.log", "a.tar/etc/zk.log"],
    ["logs\\zk1\\zk.log", "a.tar/logs/zk1/zk.log"],
    ["\x1b[31mred\x07.log", "a.tar/\\u001b[31mred\\u0007.log"],
  ])("%j is shown as %s", async (name, place) => {
    expect(await shown({ name, text: failingLog })).toEqual([place]);
  });

  test("Chinese names are decoded in any encoding", async () => {
    const gbk = Buffer.from("c8d5d6be2fbddab5e331", "hex"); // 日志/节点1
    const name = Buffer.concat([gbk, Buffer.from(".log")]);
    expect(await shown({ name, text: failingLog })).toEqual(["a.tar/日志/节点1.log"]);
    expect(await shown({ name: "日志/节点1.log", text: failingLog })).toEqual(["a.tar/日志/节点1.log"]);
    const { out } = await runIn(writeTestFolder({ "a.zip": zipOf([{ name, text: failingLog }]) }), [
      "diagnose",
      "a.zip",
    ]);
    expect(out).toContain("  a.zip/日志/节点1.log:2  ");
  });

  test("names longer than the header field are read", async () => {
    const long = `${"folder/".repeat(20)}zk.log`;
    const pax = (text: string) => {
      const rest = ` path=${text}\n`;
      return `${rest.length + 3}${rest}`;
    };
    for (const before of [
      { name: "././@LongLink", type: "L", text: `${long}\0` },
      { name: "PaxHeaders/zk.log", type: "x", text: pax(long) },
    ]) {
      expect(await shown(before, { name: long.slice(0, 100), text: failingLog })).toEqual([`a.tar/${long}`]);
    }
  });

  test("macOS metadata files are skipped", async () => {
    const others = { "._zk1.log": "\0\x05\x16\x07\0\x02", "__MACOSX/zk1.log": failingLog };
    const cwd = writeTestFolder({ "a.tar": tarOf({ ...others, "zk1.log": failingLog }) });
    expect(await runIn(cwd, ["diagnose", "a.tar"])).toMatchObject({
      err: "",
      out: expect.stringContaining("in 1 log of"),
    });
  });
});

describe("damaged or unsupported archives", () => {
  test("a truncated archive yields its intact part and a warning", async () => {
    const warning = "warning: the compressed file is damaged or truncated; only the intact part was read";
    const whole = tarOf({ "zk1.log": failingLog, "zk2.log": lookingLine(2).repeat(100) });
    const packed = gzipSync(whole);
    const cwd = writeTestFolder({ "a.tar": whole.subarray(0, 3000), "a.tgz": packed.subarray(0, packed.length - 30) });
    for (const name of ["a.tar", "a.tgz"]) {
      const { out, err } = await runIn(cwd, ["diagnose", name]);
      expect(out).toContain(`  ${name}/zk1.log:2  ${unreachable}`);
      expect(err).toBe(`zk-elect: ${name}: ${warning}\n`);
    }
  });

  test("a truncated log is not evidence that its server stopped", async () => {
    const said = (sid: number, text: string, second: number) =>
      `2026-11-22 08:00:${second},000 [myid:${sid}] - INFO  [main:QuorumPeer@1159] - ${text}\n`;
    const starts = said(1, "Starting quorum peer, myid=1", 10) + said(1, "tickTime set to 2000", 11).repeat(20);
    const serves = said(2, "LOOKING", 10) + said(2, "FOLLOWING", 11) + said(2, "Peer state changed: following", 40);
    const whole = tarOf({ "zk2.log": serves, "zk1.log": starts });
    const cwd = writeTestFolder({ "whole.tar": whole, "cut.tar": whole.subarray(0, whole.length - 1500) });
    const unfinished = "S1 probably did not finish starting";
    expect((await runIn(cwd, ["diagnose", "whole.tar"])).out.replace(/\s+/g, " ")).toContain(unfinished);
    const { code, out, err } = await runIn(cwd, ["diagnose", "cut.tar"]);
    expect(code).toBe(4);
    expect(out.replace(/\s+/g, " ")).toContain("2 logs of 2 servers");
    expect(out.replace(/\s+/g, " ")).not.toContain(unfinished);
    expect(err.match(/damaged or truncated;/g)).toHaveLength(1);
    expect((await runIn(cwd, ["trace", "cut.tar", "--list"])).err.match(/damaged or/g)).toHaveLength(1);
  });

  test("a truncated configuration is not diagnosed", async () => {
    const whole = tarOf({ "zk1.log": failingLog, "zoo.cfg": "tickTime=2000\nserver.1=zk1:2888:3888\n".repeat(20) });
    const cwd = writeTestFolder({ "a.tar": whole.subarray(0, 512 + 512 + 512 + 300) });
    const { out, err } = await runIn(cwd, ["diagnose", "a.tar"]);
    expect(out).toContain("1 problem found in 1 log of 1 server ");
    expect(err).toContain("damaged or truncated;");
  });

  test("a zip whose end is cut off yields its intact members", async () => {
    const numbers = Array.from({ length: 500 }, (_, at) => `${at ** 3}\n`).join("");
    const members = ["zk1.log", "zk2.log"].map((name, at) => ({
      name,
      text: at ? lookingLine(2) + numbers : failingLog,
    }));
    for (const sizes of [undefined, "short", "short, bare", "long", "long, bare", "twice"] as const) {
      const whole = zipOf(members.map((member) => ({ ...member, ...(sizes && { sizes }) })));
      // Truncate the archive inside its central directory, then inside the second log.
      for (const lost of [130, 300]) {
        const cwd = writeTestFolder({ "a.zip": whole.subarray(0, whole.length - lost) });
        const { out, err } = await runIn(cwd, ["diagnose", "a.zip"]);
        expect(out).toContain(`  a.zip/zk1.log:2  ${unreachable}`);
        expect(out).toContain("2 logs of 2 servers");
        expect(err).toBe(
          "zk-elect: a.zip: warning: the compressed file is damaged or truncated; only the intact part was read\n",
        );
      }
    }
    expect(await runIn(writeTestFolder({ "a.zip": "PK\x03\x04" }), ["diagnose", "a.zip"])).toMatchObject({
      code: 2,
      err: "zk-elect: a.zip: this input is a damaged or truncated compressed file; copy it again\n",
    });
  });

  test("encrypted members and unknown compression methods are reported", async () => {
    const other = { name: "zk1.log", text: failingLog };
    const secret = { name: "zk2.log", text: "?", isEncrypted: true };
    const cwd = writeTestFolder({
      "all.zip": zipOf([secret]),
      "some.zip": zipOf([other, secret]),
      "long.zip": zipOf([other, { name: "zk2.log", text: "?", method: 9 }]),
    });
    const first = "this input is encrypted; unpack it first, with its password: unzip";
    expect((await runIn(cwd, ["diagnose", "all.zip"])).err).toBe(`zk-elect: all.zip: ${first} all.zip\n`);
    expect(await runIn(cwd, ["diagnose", "some.zip"])).toMatchObject({
      code: 2,
      out: expect.stringContaining(unreachable),
      err: `zk-elect: some.zip/zk2.log: ${first} some.zip\n`,
    });
    expect((await runIn(cwd, ["diagnose", "long.zip"])).err).toBe(
      "zk-elect: long.zip/zk2.log: this input is compressed with Deflate64, which is not supported; unpack it first: unzip long.zip\n",
    );
  });

  test("a member that is longer than its declared size is still read", async () => {
    const cwd = writeTestFolder({ "a.zip": zipOf([{ name: "zk1.log", text: failingLog, length: 10 }]) });
    expect((await runIn(cwd, ["diagnose", "a.zip"])).out).toContain(`  a.zip/zk1.log:2  ${unreachable}`);
  });

  test.each([
    ["symbolic links", { name: "zk2.log", type: "2" }],
    ["hard links that declare their target's size", { name: "zk2.log", type: "1", length: 70_000 }],
    ["hard links that include their target's content", { name: "zk2.log", type: "1", text: lookingLine(2).repeat(20) }],
    ["directories that declare a size", { name: "logs/", type: "5", length: 4096 }],
  ])("%s do not stop the reading of an archive", async (_, link) => {
    const cwd = writeTestFolder({ "a.tar": tarOf([link, { name: "zk1.log", text: failingLog }]) });
    expect(await runIn(cwd, ["diagnose", "a.tar"])).toMatchObject({
      out: expect.stringContaining("in 1 log of 1 server"),
      err: "",
    });
  });

  test("the holes of a sparse log are left out", async () => {
    const map = Buffer.alloc(512);
    map.write(`1\n4096\n${failingLog.length}\n`);
    const said = ["GNU.sparse.major=1\n", "GNU.sparse.minor=0\n", "GNU.sparse.name=zk1.log\n"].map(
      (rest) => `${rest.length + 3} ${rest}`,
    );
    const members = [
      { name: "PaxHeaders/zk1.log", type: "x", text: said.join("") },
      { name: "GNUSparseFile.1/zk1.log", text: Buffer.concat([map, Buffer.from(failingLog)]) },
    ];
    const { out } = await runIn(writeTestFolder({ "a.tar": tarOf(members) }), ["diagnose", "a.tar"]);
    expect(out).toContain(`  a.tar/zk1.log:2  ${unreachable}`);
  });

  test("a part of a split archive is reported with the command that joins it, unless it was joined", async () => {
    const whole = gzipSync(tarOf({ "zk1.log": failingLog }));
    const half = whole.length / 2;
    for (const [first, second, joined, command] of [
      ["logs.tgz.001", "logs.tgz.002", "logs.tgz", "cat ./logs.tgz.* > ./logs.tgz"],
      ["logs.tar.gz.aa", "logs.tar.gz.ab", "logs.tar.gz", "cat ./logs.tar.gz.* > ./logs.tar.gz"],
      ["my logs.z01", "my logs.zip", "my logs-whole.zip", "zip -s 0 './my logs.zip' --out './my logs-whole.zip'"],
    ] as const) {
      const parts = { [first]: whole.subarray(0, half), [second]: whole.subarray(half) };
      const problem = `./${second}: this input is one part of a split archive; join the parts first: ${command}\n`;
      expect(await runIn(writeTestFolder(parts), ["diagnose", "."])).toMatchObject({
        code: 2,
        err: expect.stringContaining(problem),
      });
      const { out, err } = await runIn(writeTestFolder({ ...parts, [joined]: whole }), ["diagnose", "."]);
      expect(out).toContain("in 1 log of 1 server ");
      expect(err).toMatch(/^zk-elect: .+: note: this file .* skipped, .*\n$/);
    }
  });

  test("an archive that a terminal altered is repaired", async () => {
    // The log is long enough that the archive contains many line feed bytes, even when compressed.
    const log = failingLog + Array.from({ length: 3000 }, (_, at) => `${at ** 3}\r\n`).join("");
    const said = "tar: removing leading '/' from member names\n";
    const typed = (bytes: Buffer) => Buffer.from(bytes.toString("latin1").replace(/\n/g, "\r\n"), "latin1");
    const tar = tarOf({ "zk1.log": log, "zk2.log": lookingLine(2) });
    const zip = zipOf({ "zk1.log": log, "zk2.log": lookingLine(2) });
    const plain = await runIn(writeTestFolder({ a: tar }), ["diagnose", "a"]);
    expect(plain.out).toContain("Checked 2 logs of 2 servers");
    const changed = [typed(tar), typed(gzipSync(tar)), typed(zip)];
    for (const bytes of [
      ...changed,
      Buffer.concat([Buffer.from(said), tar]),
      typed(Buffer.from(said + tar.toString("latin1"), "latin1")),
    ]) {
      expect(await runIn(writeTestFolder({ a: bytes }), ["diagnose", "a"])).toEqual(plain);
    }
  });

  test("an unsupported or deeply nested member is reported with the command that unpacks the outer archive", async () => {
    const deep = gzipSync(tarOf({ "zk2.tgz": gzipSync(tarOf({ "zk2.log": failingLog })) }));
    const secret = zipOf([{ name: "zk2.log", text: "?", isEncrypted: true }]);
    for (const [name, bytes, place = name] of [
      ["b.tgz", deep, "b.tgz/zk2.tgz"],
      ["b.zip", secret],
      ["zk2.log.xz", Buffer.from("fd377a585a0000", "hex")],
    ] as const) {
      const cwd = writeTestFolder({ "a.tar": tarOf({ "zk1.log": failingLog, [name]: bytes }) });
      expect(await runIn(cwd, ["diagnose", "a.tar"])).toMatchObject({
        code: 2,
        out: expect.stringContaining(unreachable),
        err: `zk-elect: a.tar/${place}: this input is compressed inside another archive; unpack the outer archive first: tar xf a.tar\n`,
      });
    }
  });

  test.each([
    ["logs.tar.xz", "fd377a585a00", "xz", "tar xJf"],
    ["logs.tar.bz2", "425a6839", "bzip2", "tar xjf"],
    ["logs.tzst", "28b52ffd", "zstd", "tar --zstd -xf"],
    ["logs.7z", "377abcaf271c", "7z", "7z x"],
    ["logs.rar", "526172211a0701", "rar", "unrar x"],
  ])(
    "%s is reported with the command that unpacks it, even if it is the only file",
    async (name, magic, kind, command) => {
      const cwd = writeTestFolder({ [name]: Buffer.from(magic, "hex") });
      for (const path of [name, "."]) {
        const shown = path === "." ? `./${name}` : name;
        const problem = `this input is compressed with ${kind}, which is not supported; unpack it first: ${command} ${shown}`;
        expect(await runIn(cwd, ["diagnose", path])).toEqual({
          code: 2,
          out: "",
          err: `zk-elect: ${shown}: ${problem}\n`,
        });
      }
    },
  );

  test("a zip that declares an implausibly large size is rejected before unpacking", async () => {
    const cwd = writeTestFolder({ "a.zip": zipOf([{ name: "zk1.log", text: failingLog, length: 2 ** 31 }]) });
    expect((await runIn(cwd, ["diagnose", "a.zip"])).err).toContain(
      "a.zip: this input unpacks to more than 250 times its size",
    );
  });

  test("a .tar.gz whose header declares an implausibly large size is rejected before unpacking", async () => {
    // The data is missing, so only the header can cause this error.
    const header = tarOf([{ name: "version-2/log.1", length: 6 * 2 ** 30 }]).subarray(0, 512);
    expect((await runIn(writeTestFolder({ "a.tgz": gzipSync(header) }), ["explain", "a.tgz"])).err).toBe(
      "zk-elect: a.tgz: this input unpacks to more than 250 times its size, which is unusual for logs; if you trust it, unpack it yourself: tar xzf a.tgz\n",
    );
  });

  test("unpacking stops early if the data grows far more than logs do", async () => {
    const zeros = gzipSync(Buffer.alloc(64 << 20));
    const header = gzipSync(tarOf([{ name: "zk1.log", length: 2 ** 32 }]).subarray(0, 512));
    const cwd = writeTestFolder({
      "a.tgz": Buffer.concat([header, ...Array.from({ length: 6 }, () => zeros)]),
      "zk2.log": failingLog,
    });
    const problem =
      "this input unpacks to more than 250 times its size, which is unusual for logs; if you trust it, unpack it yourself: tar xzf";
    expect(await runIn(cwd, ["diagnose", "."])).toMatchObject({
      code: 2,
      out: expect.stringContaining(unreachable),
      err: `zk-elect: ./a.tgz: ${problem} ./a.tgz\n`,
    });
  });
});

describe("less common archives", () => {
  const config = readRecordedFile("zoo-1.cfg");
  const diagnose = (name: string, bytes: Uint8Array) => runIn(writeTestFolder({ [name]: bytes }), ["diagnose", name]);

  test("a hard link is read like a copy, however the archive names its target", async () => {
    const long = `${"a".repeat(120)}/zoo.cfg`;
    const first = [
      { name: "@", type: "L", text: long },
      { name: "cut", text: config },
    ];
    const copies = ["zk2", "zk3", "zk4"].map((name) => ({ name: `${name}/zoo.cfg`, text: config }));
    const links = [
      { name: "@", type: "K", text: long },
      { name: "zk2/zoo.cfg", type: "1" },
      { name: "@", type: "x", text: `142 linkpath=${long}\n` },
      { name: "zk3/zoo.cfg", type: "1" },
      { name: "zk4/zoo.cfg", type: "1", target: "zk2/zoo.cfg" },
    ];
    const expected = await diagnose("a.tar", tarOf([...first, ...copies]));
    expect(expected.out).toContain("4 configurations");
    expect(await diagnose("a.tar", tarOf([...first, ...links]))).toEqual(expected);
  });

  test("hard links count towards the limit on the unpacked size", async () => {
    const links = Array.from({ length: 300 }, (_, at) => ({ name: `${at}.log`, type: "1", target: "a.log" }));
    const { code, err } = await diagnose(
      "a.tgz",
      gzipSync(tarOf([{ name: "a.log", text: "x".repeat(1 << 20) }, ...links])),
    );
    expect([code, err]).toEqual([2, expect.stringContaining("unpacks to more than")]);
  });

  test.each(["PK\x07\x08", "PK00"])("a zip that starts with the segment marker %j is read", async (marker) => {
    const zip = zipOf({ "zk1/zoo.cfg": config });
    const expected = await diagnose("a.zip", zip);
    expect(expected.out).toContain("1 configuration");
    expect(await diagnose("a.zip", Buffer.concat([Buffer.from(marker), zip]))).toEqual(expected);
  });

  test.each([
    [14, "7z x a.zip"],
    [95, "7z x a.zip"],
    [12, "unzip a.zip"],
  ])("the advice for zip method %i is a tool that reads it", async (method, command) => {
    const { err } = await diagnose("a.zip", zipOf([{ name: "zk1/zoo.cfg", text: config, method }]));
    expect(err).toContain(`unpack it first: ${command}\n`);
  });

  test("a highly compressed .gz below the limit is read to its end, even if it is cut off", async () => {
    const packed = gzipSync(`${`${"x".repeat(63)}\n`.repeat(1 << 17)}${failingLog}`);
    for (const bytes of [packed, packed.subarray(0, -4)]) {
      expect((await diagnose("a.log.gz", bytes)).out).toContain("zk3");
    }
  });

  test("a plain .gz that unpacks past the limit is refused like an archive", async () => {
    const member = gzipSync(`${"x".repeat(1023)}\n`.repeat(1 << 13));
    const { code, err } = await diagnose("a.log.gz", Buffer.concat(Array(40).fill(member)));
    expect([code, err]).toEqual([2, expect.stringMatching(/unpacks to more than .*: gzip -dk \S*a\.log\.gz\n$/)]);
  });
});
