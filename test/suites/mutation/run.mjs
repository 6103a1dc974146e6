// `npm run mutate` plants small bugs in the source, one at a time, and lists those that the quick tests miss.
import { existsSync, readdirSync, statSync } from "node:fs";
import { relative } from "node:path";
import { parseArgs } from "node:util";
import { addSwitches, listMutants, sampleMutants } from "./mutants.mjs";
import { MutantRunner } from "./runner.mjs";
import { findTestFolders, isWithin } from "./test-folders.mjs";

const usage = `Usage: npm run mutate -- PATH... [--size N] [--seed N] [--tests PATH]... [--only]

  PATH          a folder or file in src/, or some lines: FILE:LINE or FILE:FIRST-LAST
  --size N      how many mutants to try (default: 100)
  --seed N      which sample to take (default: 1)
  --tests PATH  more quick tests, for the mutants that the tests of the same folder miss; "test" means all
  --only        skip the tests of the same folder, and run only those of --tests`;

const print = (line) => process.stdout.write(`${line}\n`);
const normalize = (path) => relative(".", path).replaceAll("\\", "/");

function readArguments() {
  const { values, positionals } = parseArgs({
    // Remove them, because vitest.config.ts would read them as names of test files.
    args: process.argv.splice(2),
    allowPositionals: true,
    options: {
      size: { type: "string", default: "100" },
      seed: { type: "string", default: "1" },
      tests: { type: "string", multiple: true, default: [] },
      only: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help || positionals.length === 0) throw new Error(usage);
  if (!/^[1-9]\d*$/.test(values.size)) throw new Error(`--size must be a positive number, not "${values.size}".`);
  if (values.only && values.tests.length === 0) throw new Error("--only needs --tests.");
  return { ...values, paths: positionals, size: Number(values.size), tests: values.tests.map(normalize) };
}

function listSources(path) {
  if (!isWithin(path, "src") || !existsSync(path)) throw new Error(`${path} is not a file or folder in src/.`);
  if (!statSync(path).isDirectory()) return [path];
  const files = readdirSync(path, { recursive: true }).map((file) => normalize(`${path}/${file}`));
  return files.filter((file) => /\.tsx?$/.test(file) && !file.endsWith(".d.ts")).sort();
}

async function findMutants(argument) {
  const [, path, first, last = first] = /^(.*?)(?::(\d+)(?:-(\d+))?)?$/.exec(argument);
  const mutants = [];
  for (const file of listSources(normalize(path))) mutants.push(...(await listMutants(file)));
  return first === undefined ? mutants : mutants.filter(({ line }) => line >= Number(first) && line <= Number(last));
}

/** Tries the tests of one path after another, until one of them fails. */
async function testMutant(runner, mutant, testPaths, quickTests) {
  const outcomes = [];
  let untried = quickTests;
  for (const path of testPaths) {
    const files = untried.filter((file) => isWithin(file, path));
    const outcome = await runner.test(mutant, files);
    if (outcome === "killed") return outcome;
    outcomes.push(outcome);
    untried = untried.filter((file) => !files.includes(file));
  }
  return ["undecided", "survived", "not reached"].find((outcome) => outcomes.includes(outcome));
}

async function main() {
  const options = readArguments();
  const all = [];
  for (const path of options.paths) all.push(...(await findMutants(path)));
  if (all.length === 0) throw new Error(`${options.paths.join(", ")}: no conditions or comparisons to mutate.`);
  const { sources, mutants } = await addSwitches(sampleMutants(all, options.size, options.seed));
  print(`Trying ${mutants.length} of ${all.length} mutants, with seed ${options.seed}.`);

  const runner = new MutantRunner();
  await runner.start(sources);
  const quickTests = await runner.listQuickTests();
  const unknown = options.tests.find((path) => !quickTests.some((file) => isWithin(file, path)));
  if (unknown !== undefined) throw new Error(`--tests ${unknown}: no quick tests are there.`);

  const triedPaths = new Set();
  let killed = 0;
  for (const mutant of mutants) {
    const testPaths = options.only ? options.tests : [...findTestFolders(mutant.file, quickTests), ...options.tests];
    for (const path of testPaths) triedPaths.add(path);
    const outcome = await testMutant(runner, mutant, testPaths, quickTests);
    if (outcome === "killed") killed++;
    else print(`\n${mutant.file}:${mutant.line}: ${outcome}\n  - ${mutant.oldText}\n  + ${mutant.newText}`);
  }

  print(`\nKilled ${killed} of ${mutants.length} mutants (${Math.floor((100 * killed) / mutants.length)}%).`);
  print(`Tests tried: the quick tests in ${[...triedPaths].join(", ")}.`);
  if (killed < mutants.length && !triedPaths.has("test")) print("Other tests may kill more: add --tests PATH.");
}

// Exit explicitly, because Vitest sets the exit code when a test fails, and keeps its server open.
process.on("SIGINT", () => process.exit(130));
try {
  await main();
  process.exit(0);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
}
