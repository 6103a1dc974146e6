// Shared measuring code. A process is timed in alternation with its baseline, so that machine noise affects both.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const program = fileURLToPath(new URL("../../../bin/zk-elect.cjs", import.meta.url));
const library = new URL("../../../dist/index.js", import.meta.url).href;

/** Prints one row of results. */
export function print(label, value) {
  process.stdout.write(`${label.padEnd(44)} ${value}\n`);
}

export function median(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
}

/** Runs a process. Returns its wall time, and what `peakMemoryFlags` or `cpuTimeFlags` make it print. */
export function timeProcess(command, args, exitCodes = [0], stdout = "ignore") {
  const begin = process.hrtime.bigint();
  const { status, stderr } = spawnSync(command, args, { stdio: ["ignore", stdout, "pipe"], encoding: "utf8" });
  const ms = Number(process.hrtime.bigint() - begin) / 1e6;
  if (!exitCodes.includes(status)) throw new Error(`${command} ${args.join(" ")} ended with ${status}\n${stderr}`);
  return {
    ms,
    mebibytes: Number(/peak ([\d.]+)/.exec(stderr)?.[1]),
    cpuMs: Number(/\ncpu ([\d.]+)/.exec(stderr)?.[1]),
  };
}

/** Writes a preload script to `folder`, and returns the flags that make Node.js print its peak memory when it exits. */
export function peakMemoryFlags(folder) {
  const preload = join(folder, "peak.cjs");
  const report = 'require("node:fs").writeSync(2, "\\npeak " + process.resourceUsage().maxRSS / 1024)';
  writeFileSync(preload, `process.on("exit", () => ${report});`);
  return ["--require", preload];
}

/** Like `peakMemoryFlags`, for the CPU time of all threads. It depends less on the machine's load than wall time does. */
export function cpuTimeFlags(folder) {
  const preload = join(folder, "cpu.cjs");
  const report =
    'require("node:fs").writeSync(2, "\\ncpu " + (process.cpuUsage().user + process.cpuUsage().system) / 1000)';
  writeFileSync(preload, `process.on("exit", () => ${report});`);
  return ["--require", preload];
}

/** Calls `use` with a new temporary folder, and deletes the folder afterwards. */
export async function inTemporaryFolder(use) {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-bench-"));
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs JavaScript source in a new process, and returns the JSON value that it prints. */
export function evaluate(source) {
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", source], { encoding: "utf8" });
  if (stdout === "") throw new Error(stderr);
  return JSON.parse(stdout);
}

/** Runs JavaScript source in a new process that imports the library as `zk`, and returns the JSON value that it prints. */
export function evaluateWithLibrary(source) {
  return evaluate(`import * as zk from ${JSON.stringify(library)};${source}`);
}

const processMs = (args, exitCodes) => timeProcess(process.execPath, args, exitCodes).ms;

/** Times a zk-elect command and `node -e 0` in turn, and prints the difference and the ratio of their medians. */
export function compareWithNode(label, args, runs, exitCodes = [0], script = program) {
  const bare = [];
  const ours = [];
  for (let run = 0; run < runs; run++) {
    bare.push(processMs(["-e", "0"]));
    ours.push(processMs([script, ...args], exitCodes));
  }
  const [node, own] = [median(bare), median(ours)];
  print(
    label,
    `${own.toFixed(0)} ms, node -e 0 ${node.toFixed(0)} ms: +${(own - node).toFixed(1)} ms, ratio ${(own / node).toFixed(2)}`,
  );
}

/** Times two commands in turn, and prints the difference and the ratio of their medians. */
export function compareCommands(label, args, otherArgs, runs, otherLabel = otherArgs[0]) {
  const own = [];
  const other = [];
  for (let run = 0; run < runs; run++) {
    other.push(processMs([program, ...otherArgs]));
    own.push(processMs([program, ...args]));
  }
  const [ms, otherMs] = [median(own), median(other)];
  const comparison = `${ms < otherMs ? "" : "+"}${(ms - otherMs).toFixed(1)} ms, ratio ${(ms / otherMs).toFixed(2)}`;
  print(label, `${ms.toFixed(0)} ms, ${otherLabel} ${otherMs.toFixed(0)} ms: ${comparison}`);
}

/** Runs two commands in turn. Prints the ratio of their median CPU times, and the peak memory of the first. */
export function compareCpuTimes(label, args, otherLabel, otherArgs, runs = 3) {
  return inTemporaryFolder((folder) => {
    const start = [...cpuTimeFlags(folder), ...peakMemoryFlags(folder), program];
    const measure = (words) => timeProcess(process.execPath, [...start, ...words], [0, 1]);
    const pairs = Array.from({ length: runs }, () => [measure(args), measure(otherArgs)]);
    const [ms, otherMs] = [0, 1].map((at) => median(pairs.map((pair) => pair[at].cpuMs)));
    const peak = Math.max(...pairs.map(([own]) => own.mebibytes));
    const comparison = `${otherLabel} ${otherMs.toFixed(0)} ms: ratio ${(ms / otherMs).toFixed(2)}`;
    print(label, `${ms.toFixed(0)} ms of CPU, ${comparison}, peak ${peak.toFixed(0)} MiB`);
  });
}
