// Benchmarks log reading against grep on the same file, in alternating runs. grep runs once with all the keywords that
// the command searches for, and once with the five that a user would type. The input imitates `docker compose logs` for
// five servers: one recorded election per day, with or without client lines in between.
import { spawnSync } from "node:child_process";
import {
  closeSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { soughtTexts } from "./bench-sought.mjs";

const turns = 5;
/** The test logs. `clientLines` is the number of client lines added after each recorded line. */
const logs = [
  { label: "a gigabyte of mixed logs", bytes: 1e9, clientLines: 20 },
  { label: "a gigabyte of nothing but elections", bytes: 1e9, clientLines: 0 },
];
const recording = new URL("../fixtures/logs/rejoin-established/", import.meta.url);
const typed = "Notification|New election|LOOKING|LEADING|FOLLOWING";
const printPeakMemory =
  'process.on("exit", () => require("node:fs").writeSync(2, "\\npeak " + process.resourceUsage().maxRSS / 1024));';

/** Runs the log benchmarks. `median` is a function that returns the median of a list. */
export async function benchLogs(program, print, median) {
  const sought = await soughtTexts();
  for (const log of logs) benchLog(log, sought, program, print, median);
  benchRolledLogs(program, print, median);
}

/** Compares 3,000 daily files of one server with the same lines in one file. */
function benchRolledLogs(program, print, median) {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-bench-"));
  try {
    const [rolled, single] = [join(folder, "rolled"), join(folder, "zookeeper.log")];
    const day = readFileSync(new URL("../fixtures/rolled/one-day.log", import.meta.url), "utf8");
    mkdirSync(rolled);
    for (let count = 0; count < 3000; count++) {
      const date = new Date(Date.UTC(2018, 0, 1 + count)).toISOString().slice(0, 10);
      const text = day.replaceAll("2026-11-22", date);
      writeFileSync(join(rolled, `zookeeper.log.${date}`), text);
      writeFileSync(single, text, { flag: "a" });
    }
    for (const command of ["explain", "trace", "diagnose"]) {
      const time = (input) => run(process.execPath, [program, command, input, "-o", join(folder, "out")], [0, 1, 4]).ms;
      const pairs = Array.from({ length: turns }, () => [time(rolled), time(single)]);
      const [many, one] = [0, 1].map((at) => median(pairs.map((pair) => pair[at])));
      print(
        `3,000 rolled logs: ${command}`,
        `${many.toFixed(0)} ms, the same lines in one file ${one.toFixed(0)} ms: ratio ${(many / one).toFixed(2)}`,
      );
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function benchLog({ label, bytes, clientLines }, sought, program, print, median) {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-bench-"));
  try {
    const file = join(folder, "mixed.log");
    writeMixedLog(file, bytes, clientLines);
    const preload = join(folder, "peak.cjs");
    writeFileSync(preload, printPeakMemory);
    const [few, all, trace, diagnose] = [[], { trace: [], diagnose: [] }, [], []];
    for (let turn = 0; turn < turns; turn++) {
      few.push(run("grep", ["-cE", typed, file]));
      for (const command of ["trace", "diagnose"]) all[command].push(run("grep", ["-cE", sought[command], file]));
      const args = ["--require", preload, program];
      trace.push(run(process.execPath, [...args, "trace", file, "--list", "-o", join(folder, "list")]));
      diagnose.push(run(process.execPath, [...args, "diagnose", file, "-o", join(folder, "findings")]));
    }
    const elections = readFileSync(join(folder, "list"), "utf8").split("\n").length - 2;
    const middle = (runs) => median(runs.map(({ ms }) => ms));
    for (const [command, runs] of Object.entries({ trace, diagnose })) {
      const peak = Math.max(...runs.map(({ peak }) => peak));
      const beside = (greps) => `${middle(greps).toFixed(0)} ms: ratio ${(middle(runs) / middle(greps)).toFixed(2)}`;
      print(
        `${label} (${elections} elections): ${command}`,
        `${middle(runs).toFixed(0)} ms, grep for the same texts ${beside(all[command])}, for five ${beside(few)}, peak ${peak.toFixed(0)} MiB`,
      );
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function run(command, args, exitCodes = [0, 1]) {
  const begin = process.hrtime.bigint();
  const { status, stderr } = spawnSync(command, args, { encoding: "utf8" });
  if (!exitCodes.includes(status)) throw new Error(stderr);
  const peak = Number(/peak ([\d.]+)/.exec(stderr)?.[1]);
  return { ms: Number(process.hrtime.bigint() - begin) / 1e6, peak };
}

function writeMixedLog(file, bytes, clientLines) {
  const day = mixedDay(clientLines);
  const out = openSync(file, "w");
  let written = 0;
  for (let count = 0; written < bytes; count++) {
    const date = new Date(Date.UTC(2000, 0, 1 + count)).toISOString().slice(0, 10);
    written += writeSync(out, inEpochs(day.replaceAll("2026-11-22", date), count));
  }
  closeSync(out);
}

/** Raises all epochs in a log by `more`, so that different days have no identical lines. */
function inEpochs(text, more) {
  const higherBy = (step) => (_, before, digits) => `${before}0x${(BigInt(`0x${digits}`) + step).toString(16)}`;
  const zxids = /(n\.zxid:|proposed zxid=|highest zxid is |from (?:the )?leader |processed zxid: )0x([\da-f]+)/g;
  return text
    .replace(/(n\.peerEpoch:)0x([\da-f]+)/g, higherBy(BigInt(more)))
    .replace(zxids, higherBy(BigInt(more) << 32n));
}

/** Merges the servers' logs by time, and adds `clientLines` client lines after each entry. */
function mixedDay(clientLines) {
  const lines = readdirSync(recording)
    .filter((name) => name.endsWith(".log"))
    .flatMap((name) => linesOf(readFileSync(new URL(name, recording), "utf8"), /\d/.exec(name)?.[0]));
  lines.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
  return lines.map(({ text, at, sid }) => text + clients(at, sid, clientLines)).join("");
}

/** Splits a log into entries, each with its stack trace, and adds the Compose prefix. */
function linesOf(text, sid) {
  return text.split(/\n(?=\d{4}-)/).map((entry) => {
    const prefixed = entry.trimEnd().replaceAll(/^/gm, `zoo${sid}-1  | `);
    return { text: `${prefixed}\n`, at: entry.slice(0, 23), sid };
  });
}

function clients(at, sid, clientLines) {
  const line = (count) =>
    `zoo${sid}-1  | ${at} [myid:${sid}] - INFO  [ProcessThread(sid:${sid} cport:-1)::PrepRequestProcessor@${600 + count}] - Got user-level KeeperException when processing sessionid:0x${sid}0000a1b2c${count} type:create cxid:0x${count} zxid:0x10000${count} txntype:-1 reqpath:n/a Error Path:/app/lock Error:KeeperErrorCode = NodeExists for /app/lock\n`;
  return Array.from({ length: clientLines }, (_, count) => line(count)).join("");
}
