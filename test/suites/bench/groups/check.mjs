// Compares the search of `check` with Spin on a model of the same election. Spin's model is more detailed, so the two
// visit different states, and only their rates are comparable. Each searches about a million states, and all times are
// CPU times.
import { spawnSync } from "node:child_process";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compareWithNode, inTemporaryFolder, median, print, program } from "../measure.mjs";

/** Runs a process to its end. Returns its output and its CPU time in seconds, which the shell's `times` reports. */
function runTimed(folder, ...command) {
  const script = '"$@"; times >&2';
  const { stdout, stderr } = spawnSync("sh", ["-c", script, "sh", ...command], { cwd: folder, encoding: "utf8" });
  const times = [...stderr.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  const seconds = times.reduce((sum, [, minutes, rest]) => sum + 60 * Number(minutes) + Number(rest), 0);
  return { stdout, stderr, seconds };
}

/** Runs `check`, and returns its states, CPU time in seconds, peak memory in bytes and exit code. */
function runCheck(folder, flags) {
  const preload = join(folder, "exit.cjs");
  const report = 'require("node:fs").writeSync(2, ["exit", code, process.resourceUsage().maxRSS, "\\n"].join(" "))';
  writeFileSync(preload, `process.on("exit", (code) => ${report});`);
  const args = ["--require", preload, program, "check", ...flags.split(" "), "--json"];
  const { stdout, stderr, seconds } = runTimed(folder, process.execPath, ...args);
  const [, code, kibibytes] = /exit (\d+) (\d+)/.exec(stderr);
  return { states: JSON.parse(stdout).states, seconds, bytes: 1024 * Number(kibibytes), code: Number(code) };
}

/** Compiles Spin's verifier. Returns false if Spin or gcc is missing. */
function buildSpin(folder) {
  copyFileSync(new URL("../inputs/fle.pml", import.meta.url), join(folder, "fle.pml"));
  const commands = ["spin -DMAXT=1 -DWAIT=0 -DPROP=4 -a fle.pml", "gcc -O2 -DSAFETY -DNOREDUCE -o pan pan.c"];
  return commands.every((line) => {
    const [command, ...args] = line.split(" ");
    const { error, status, stderr } = spawnSync(command, args, { cwd: folder, encoding: "utf8" });
    if (!error && status !== 0) throw new Error(`${line} ended with ${status}\n${stderr}`);
    return !error;
  });
}

function runSpin(folder) {
  const { stdout, seconds } = runTimed(folder, "./pan", "-m1000000", "-w24", "-E");
  const number = (pattern) => Number(pattern.exec(stdout)[1]);
  // This leaves out Spin's hash table and stack, whose size is set by the flags.
  const bytes = 2 ** 20 * number(/([\d.]+)\s+actual memory usage for states/);
  return { states: number(/(\d+) states, stored/), seconds, bytes };
}

const rateOf = (runs) => median(runs.map(({ states, seconds }) => states / seconds));
const thousands = (count) => Math.round(count).toLocaleString("en");

export function bench() {
  return inTemporaryFolder((folder) => {
    const idle = runCheck(folder, "--states 1");
    const describe = ({ states, bytes }) => `${((bytes - idle.bytes) / states).toFixed(0)} bytes per state`;
    const hasSpin = buildSpin(folder);
    const [ours, spin] = [[], []];
    for (let run = 0; run < 3; run++) {
      if (hasSpin) spin.push(runSpin(folder));
      ours.push(runCheck(folder, "--faults timeout=2,loss=1"));
    }
    print("check --faults timeout=2,loss=1", `${thousands(rateOf(ours))} states/s, ${describe(ours[0])}`);
    if (hasSpin) {
      const size = (spin[0].bytes / spin[0].states).toFixed(0);
      const ratio = (rateOf(ours) / rateOf(spin)).toFixed(2);
      print(
        "Spin on fle.pml",
        `${thousands(rateOf(spin))} states/s, ${size} bytes per state: check is ${ratio} times as fast`,
      );
    } else print("Spin on fle.pml", "skipped: install spin and gcc");

    compareWithNode("check, three servers", ["check"], 7, [1]);
    const walked = runCheck(folder, "--servers 5");
    print(
      "check --servers 5",
      `exit ${walked.code}, ${walked.seconds.toFixed(1)} s, peak ${(walked.bytes / 2 ** 20).toFixed(0)} MiB`,
    );
    for (const flags of ["--servers 5 --slow 2", "--servers 4 --wait own", "--servers 5 --wait own"]) {
      const run = runCheck(folder, flags);
      const memory = `peak ${(run.bytes / 2 ** 20).toFixed(0)} MiB, ${describe(run)}`;
      print(
        `check ${flags}`,
        `exit ${run.code}, ${thousands(run.states)} states, ${run.seconds.toFixed(1)} s, ${memory}`,
      );
    }
  });
}
