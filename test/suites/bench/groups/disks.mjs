// Reads a data directory with a 1 GB snapshot. The target is at most three times the time of md5sum, in under 200 MB.
import { randomBytes } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateSync } from "node:zlib";
import { inTemporaryFolder, median, peakMemoryFlags, print, program, timeProcess } from "../measure.mjs";

const turns = 3;
const blocks = 1000;
const modulus = 65_521;

/** The reader does not parse the tree, so random bytes with a valid seal cost as much as real nodes. */
function writeSnapshot(file) {
  const block = Buffer.concat([Buffer.from("ZKSN"), randomBytes(1e6 - 4)]);
  // A zlib stream ends with its Adler-32. That of the whole file follows from that of one block.
  const ofBlock = deflateSync(block, { level: 0 }).subarray(-4);
  let low = 1;
  let high = 0;
  for (let count = 0; count < blocks; count++) {
    writeFileSync(file, block, { flag: "a" });
    high = (high + ofBlock.readUInt16BE(0) + block.length * (low - 1 + modulus)) % modulus;
    low = (low + ofBlock.readUInt16BE(2) - 1 + modulus) % modulus;
  }
  const seal = Buffer.from("\0\0\0\0\0\0\0\0\0\0\0\x01/", "latin1");
  seal.writeUInt16BE(high, 4);
  seal.writeUInt16BE(low, 6);
  writeFileSync(file, seal, { flag: "a" });
}

/** Bash's `time` gives the CPU time, which other processes disturb less than the wall time. */
function measure(folder, command) {
  const report = join(folder, "cpu");
  const script = `TIMEFORMAT="%U %S"; { time "$@" 2>&3; } 3>&2 2>"${report}"`;
  const result = timeProcess("bash", ["-c", script, "bash", ...command]);
  const [user, system] = readFileSync(report, "utf8").replaceAll(",", ".").split(" ").map(Number);
  return { ...result, cpuMs: (user + system) * 1000 };
}

export function bench() {
  return inTemporaryFolder((folder) => {
    const directory = join(folder, "zk1");
    const snapshot = join(directory, "version-2/snapshot.100000001");
    mkdirSync(join(directory, "version-2"), { recursive: true });
    writeFileSync(join(directory, "myid"), "1\n");
    writeSnapshot(snapshot);
    // With a wrong checksum, no server could start, and explain would exit with an error.
    const explain = [process.execPath, ...peakMemoryFlags(folder), program, "explain", directory];
    const pairs = Array.from({ length: turns }, () => [
      measure(folder, explain),
      measure(folder, ["md5sum", snapshot]),
    ]);
    for (const [field, label] of [
      ["ms", "wall time"],
      ["cpuMs", "CPU time"],
    ]) {
      const [own, md5] = [0, 1].map((at) => median(pairs.map((pair) => pair[at][field])));
      print(
        `1 GB snapshot: ${label}`,
        `${own.toFixed(0)} ms, md5sum ${md5.toFixed(0)} ms: ratio ${(own / md5).toFixed(2)}`,
      );
    }
    print("1 GB snapshot: peak memory", `${Math.max(...pairs.map(([own]) => own.mebibytes)).toFixed(0)} MiB`);
  });
}
