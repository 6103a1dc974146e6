#!/usr/bin/env node
// Grades the built library on recorded incidents, in one process. README.md explains the options.
import fs from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { grade } from "./checks.mjs";
import { degrade, groups, isKind, readRun } from "./degrade.mjs";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kinds: { type: "string", default: "intact" },
    runs: { type: "string", default: "" },
    library: { type: "string", default: "dist/index.js" },
    save: { type: "string" },
  },
});

function findRuns(folder) {
  if (!fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  const candidates = [folder, ...fs.readdirSync(folder).map((name) => path.join(folder, name))];
  return candidates.filter((one) => fs.existsSync(path.join(one, "truth.json"))).sort();
}

/** Writes the degraded files, so that the program can be run on them, and both forms of the report. */
async function save(recorded, kind, program) {
  const { files } = degrade(recorded, kind);
  const report = (format) => program.diagnose(files, { format }).catch((error) => error.message);
  const all = { ...files, "report.txt": await report("text"), "report.json": await report("json") };
  for (const [name, content] of Object.entries(all)) {
    const file = path.join(values.save, kind, path.basename(recorded.folder), name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, content);
  }
}

const kinds = values.kinds.split(",").flatMap((kind) => groups[kind] ?? kind);
const folders = (positionals.length > 0 ? positionals : ["fixtures/incidents"])
  .flatMap(findRuns)
  .filter((folder) => new RegExp(values.runs).test(path.basename(folder)));
if (folders.length === 0 || !kinds.every(isKind)) {
  process.stderr.write(
    "Usage: grade.mjs [FOLDER...] [--runs REGEX] [--kinds KIND,...] [--library FILE] [--save DIR]\n",
  );
  for (const [group, members] of Object.entries(groups)) process.stderr.write(`${group}: ${members.join(", ")}\n`);
  process.exit(2);
}

const program = await import(pathToFileURL(values.library).href);
const totals = { tries: 0, FALSE: 0, MISSED: 0 };
for (const folder of folders) {
  const recorded = readRun(folder);
  for (const kind of kinds) {
    const faults = await grade(recorded, kind, program);
    if (!faults) continue;
    totals.tries++;
    for (const fault of faults) {
      totals[fault[0]]++;
      process.stdout.write(`${[kind, path.basename(folder), ...fault].join("\t")}\n`);
    }
    if (values.save) await save(recorded, kind, program);
  }
}
process.stdout.write(`${folders.length} runs, ${totals.tries} tries; ${totals.FALSE} FALSE, ${totals.MISSED} MISSED\n`);
process.exitCode = totals.FALSE + totals.MISSED === 0 ? 0 : 1;
