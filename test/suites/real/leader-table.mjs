// Runs scenarios in the lab, and prints a Markdown table of the real leader, the simulated leader and the replay.
//
//   node test/suites/real/leader-table.mjs [--runs N] [SCENARIO…]
//
// The table does not use the lab's verdict: `trace` reads the kept logs again. The exit code is 1 if a lab or a replay
// failed, and the logs of that run then stay in the temporary folder.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

const program = join(import.meta.dirname, "../../../bin/zk-elect.cjs");
const examples = [
  "five-server-restart",
  "five-server-cold-start",
  "five-server-zxid-wins",
  "epoch-beats-zxid",
  "partition",
  "paused-leader",
];
const { values, positionals } = parseArgs({
  options: { runs: { type: "string", default: "5" } },
  allowPositionals: true,
});
if (!/^[1-9]\d*$/.test(values.runs)) {
  process.stderr.write(`--runs: expected a positive integer, found "${values.runs}"\n`);
  process.exit(2);
}

function run(...args) {
  const options = { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"], maxBuffer: 1 << 28 };
  return spawnSync(process.execPath, [program, ...args, "--lang", "en"], options);
}

/** Returns the leader in the last line of a trace. */
function leaderOf({ stdout }) {
  if (stdout === "") return "?";
  const { leader } = JSON.parse(stdout.trim().split("\n").at(-1));
  return leader === null ? "none" : `S${leader}`;
}

function runOnce(scenario) {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-table-"));
  const begin = performance.now();
  const lab = run("lab", scenario, "--keep", folder);
  const seconds = (performance.now() - begin) / 1000;
  const leader = leaderOf(run("trace", folder, "--all", "--json"));
  const agrees = run("trace", folder, "--replay").status === 0;
  if (lab.status !== 0 || !agrees) {
    process.stderr.write(`${scenario}: the lab exited with ${lab.status}; see ${folder}\n${lab.stderr}`);
    process.exitCode = 1;
  } else rmSync(folder, { recursive: true });
  return { leader, agrees, seconds };
}

const printRow = (...cells) => process.stdout.write(`| ${cells.join(" | ")} |\n`);
printRow("Scenario", "Simulated leader", "Real leaders", "Replay agrees", "Seconds");
printRow(...Array(5).fill("---"));
for (const scenario of positionals.length > 0 ? positionals : examples) {
  const runs = Array.from({ length: Number(values.runs) }, () => runOnce(scenario));
  const times = runs.map(({ seconds }) => seconds);
  printRow(
    `\`${scenario}\``,
    leaderOf(run("simulate", scenario, "--json")),
    runs.map(({ leader }) => leader).join(", "),
    `${runs.filter(({ agrees }) => agrees).length} of ${runs.length}`,
    [...new Set([Math.min(...times), Math.max(...times)].map((time) => time.toFixed(1)))].join(" to "),
  );
}
