/** Tests that problems in a data directory are detected without a server log. */
import { expect, test } from "vitest";
import { main } from "../../../../src/cli/main.ts";
import { buildDataFiles } from "../../../../src/real-ensembles/lab/data-files.ts";
import { fakeIo, run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";

async function findProblems(files: Readonly<Record<string, string>>) {
  const placed = Object.fromEntries(Object.entries(files).map(([name, text]) => [`data/version-2/${name}`, text]));
  const all = { "data/myid": "2\n", ...placed };
  const argv = ["diagnose", ...Object.keys(all), "--json"];
  const { code, out } = await runWithBinaryFiles(new Map(Object.entries(all)), argv, { files: all });
  const { findings, looked } = JSON.parse(out) as {
    findings: { kind: string; problem: string; sids: number[] }[];
    looked: object;
  };
  return { code, problems: findings.map(({ kind, problem, sids }) => `${kind} ${problem} ${sids}`), looked };
}

/** Runs the program on binary files, given as Latin-1 strings. The result lists the files that it left open. */
async function runWithBinaryFiles(
  files: ReadonlyMap<string, string>,
  argv: readonly string[],
  world: Parameters<typeof fakeIo>[0],
) {
  const ran = { code: -1, out: "", err: "", files: { ...world?.files } };
  const open = new Set<string>();
  async function* readBytes(file: string) {
    open.add(file);
    try {
      const bytes = Buffer.from(files.get(file) ?? "", "latin1");
      for (let at = 0; at < bytes.length; at += 65_536) yield bytes.subarray(at, at + 65_536);
    } finally {
      open.delete(file);
    }
  }
  const raw = (file: string) => ({ length: files.get(file)?.length, part: () => readBytes(file) });
  const code = await main(argv, { ...fakeIo(world, ran), readBytes, raw });
  return { ...ran, code, open };
}

const [snapshot, log] = ["ZKSN\0\0\0\u0002", "ZKLG\0\0\0\u0002"];
const epochs = { currentEpoch: "5", acceptedEpoch: "5" };
const intact = buildDataFiles({ currentEpoch: 5, acceptedEpoch: 5, snapshot: 0x5_0000_0003n, log: [0x5_0000_0004n] });
const data = Object.fromEntries([...intact].map(([name, bytes]) => [name, Buffer.from(bytes).toString("latin1")]));

test("a consistent data directory gives no finding", async () => {
  expect(await findProblems(data)).toMatchObject({
    code: 4,
    problems: [],
    looked: { logs: 0, configs: 0, dataFiles: 4 },
  });
});

sampleEach<[string, Record<string, string>]>([
  ["current-epoch", { ...data, currentEpoch: "4" }],
  ["accepted-epoch", { ...data, acceptedEpoch: "4" }],
  ["cut-short", { ...data, "log.500000004": "" }],
  ["no-snapshot", { ...epochs, "log.500000004": log }],
  ["epoch-file", { ...data, currentEpoch: "" }],
  ["epoch-file", { ...data, acceptedEpoch: "5 " }],
  ["epoch-large", { ...data, acceptedEpoch: "4294967295" }],
])("a data directory shows the problem %s", async (problem, files) => {
  expect(await findProblems(files)).toMatchObject({ code: 1, problems: [`database ${problem} 2`] });
});

test("the zxid -1 of an empty database is not a problem", async () => {
  const files = { currentEpoch: "-1", acceptedEpoch: "2", "snapshot.ffffffffffffffff": snapshot };
  expect(await findProblems(files)).toMatchObject({ code: 4, problems: [] });
  const filled = { ...data, "snapshot.ffffffffffffffff": snapshot };
  expect(await findProblems(filled)).toMatchObject({ code: 4, problems: [] });
});

const txnLogDump = "ZooKeeper Transactional Log File with dbid 0 txnlog format version 2\n";

sampleEach([
  ["log.500000004", log, "transaction log"],
  ["snapshot.500000003", snapshot, "snapshot"],
  ["zookeeper.log", log, "transaction log"],
  ["snapshot.500000003.snappy", "\x82SNAPPY\0", "snapshot"],
  ["shown.txt", txnLogDump, "transaction log"],
])("%s by itself is rejected, because it holds only data", async (name, text, kind) => {
  const bytes = new Map([[name, text]]);
  const { code, out, err } = await runWithBinaryFiles(bytes, ["diagnose", name], { files: { [name]: text } });
  expect({ code, out }).toEqual({ code: 2, out: "" });
  expect(err).toContain(`${name}: this input is a ZooKeeper ${kind}, which holds only data`);
});

slowTest("a file is closed if only its beginning is read", async () => {
  const long = `${log}${"\0".repeat(200_000)}`;
  const text = `clientPort=2181\ndataDir=/data\n${"# more\n".repeat(400_000)}`;
  const files = new Map([
    ["log.500000004", long],
    ["zoo.cfg", text],
  ]);
  const { open } = await runWithBinaryFiles(files, ["diagnose", ...files.keys()], { files: Object.fromEntries(files) });
  expect(open).toEqual(new Set());
});

test("a server log named log.1 is not treated as a transaction log", async () => {
  const line = "2026-11-22 09:42:08,070 [myid:1] - WARN  [a:B@1] - Too many connections from /10.0.0.9 - max is 60\n";
  const { out } = await run(["diagnose", "log.1", "--json"], { files: { "log.1": line } });
  expect(JSON.parse(out)).toMatchObject({ looked: { logs: 1, dataFiles: 0 } });
});

slowTest("a directory listing shows which transaction log is empty", async () => {
  const row = (size: number, name: string) => `-rw-r--r-- 1 zk zk ${size} Sep  3 03:02 ${name}\n`;
  const list = `$ ls -l /data/version-2\n${row(67108880, "log.1")}${row(0, "log.50000001")}${row(99, "snapshot.5000000")}`;
  const line = "2026-11-22 09:42:08,070 [myid:1] - ERROR [main:QuorumPeer@1] - Unable to load database on disk\n";
  const log = `${line}java.io.EOFException\n\tat org.apache.zookeeper.server.persistence.FileHeader.deserialize(FileHeader.java:64)\n`;
  const reported = await run(["diagnose", "a.log", "ls.txt"], { files: { "a.log": log, "ls.txt": list } });
  expect(reported.err).not.toContain("ls.txt");
  expect(reported.out).toContain("remove only log.50000001 from version-2");
  expect(reported.out).toContain("1 problem found");
  const full = await run(["diagnose", "a.log", "ls.txt"], {
    files: { "a.log": log, "ls.txt": list.replace(" 0 Sep", " 7 Sep") },
  });
  expect(full.out).not.toContain("remove only log.");
});
