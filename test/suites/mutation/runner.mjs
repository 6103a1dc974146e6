// Runs the tests with Stryker's Vitest runner. Stryker's own command is not used: it cannot take a sample or order the
// tests, and it counts a run that is slow on a busy machine as a kill.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { setFlagsFromString } from "node:v8";
import { BaseSequencer, createVitest } from "vitest/node";
import { importStryker, silentLogger } from "./stryker.mjs";

/** A mutant is in an endless loop if its code runs this many times as often as without the change. */
const hitFactor = 100;
const minHitLimit = 100_000;
/**
 * For a loop that does not pass the mutant: the CPU time that one test may use. A quick test needs at most about a
 * second. Unlike the time on a clock, CPU time is not used up by other programs.
 */
const maxTestCpuMs = 20_000;

const pathOf = (file) => relative(".", file).replaceAll("\\", "/");

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export class MutantRunner {
  #stryker;
  /** The test files of the current run, in order. */
  #order = [];
  /** What each test file did without a mutant: its `hits` by mutant id, and its `durationMs`. */
  #baselines = new Map();
  /** The CPU time of the process when the current test began. */
  #testStartCpuMs = 0;
  /** By source file, the test files that killed its mutants, latest first. */
  #killers = new Map();
  #workers = new Set();
  #setupFile;

  async start(sources) {
    // Git ignores coverage/. In node_modules/, Vitest would run Stryker's setup file only once.
    mkdirSync("coverage", { recursive: true });
    const folder = resolve(mkdtempSync("coverage/mutation-"));
    process.on("exit", () => rmSync(folder, { recursive: true }));
    process.env.MUTATED_SOURCES = join(folder, "sources.json");
    const byPath = Object.fromEntries(sources.map(({ name, content }) => [resolve(name), content]));
    writeFileSync(process.env.MUTATED_SOURCES, JSON.stringify(byPath));

    // An endless loop may also fill the memory.
    setFlagsFromString("--max-old-space-size=1500");
    process.on("worker", (worker) => {
      this.#workers.add(worker);
      worker.on("exit", () => this.#workers.delete(worker));
    });

    // Stryker passes an option of older releases, about which Vitest warns.
    const { vitestWrapper } = await importStryker("vitest-runner", "vitest-wrapper.js");
    vitestWrapper.createVitest = (mode, { poolOptions, ...rest }) => createVitest(mode, rest);

    this.#setupFile = join(folder, "stryker-setup.js");
    // Stryker copies that file without the source map that it names, and Vite would warn.
    writeFileSync(`${this.#setupFile}.map`, JSON.stringify({ version: 3, sources: [], mappings: "" }));
    await this.#startVitest();
  }

  async #startVitest() {
    const { VitestTestRunner } = await importStryker("vitest-runner", "vitest-test-runner.js");
    const options = { vitest: { configFile: "test/suites/mutation/vitest.config.ts", related: false } };
    this.#stryker = new VitestTestRunner(options, silentLogger, "__stryker__");
    this.#stryker.localSetupFile = this.#setupFile;
    await this.#stryker.init();

    this.#stryker.ctx.reporters.push({
      onTestCaseResult: () => {
        this.#testStartCpuMs = cpuMs();
      },
    });
    const rankOf = ({ moduleId }) => this.#order.indexOf(pathOf(moduleId));
    this.#stryker.ctx.config.sequence.sequencer = class extends BaseSequencer {
      async sort(files) {
        return files.toSorted((a, b) => rankOf(a) - rankOf(b));
      }
    };
  }

  async listQuickTests() {
    const specifications = await this.#stryker.ctx.globTestSpecifications();
    return specifications.map(({ moduleId }) => pathOf(moduleId)).sort();
  }

  /** Runs the test files that have not run yet without a mutant, to learn which mutants they reach. */
  async measure(testFiles) {
    this.#order = testFiles.filter((file) => !this.#baselines.has(file));
    if (this.#order.length === 0) return;
    const result = await this.#stryker.dryRun({ testFiles: this.#order });
    const failure = result.errorMessage ?? this.#findFailure()?.description;
    if (failure) throw new Error(`The tests fail without a mutant: ${failure}`);

    for (const file of this.#stryker.ctx.state.getFiles()) {
      const coverage = file.meta.mutantCoverage ?? { static: {}, perTest: {} };
      const hits = new Map();
      for (const counts of [coverage.static, ...Object.values(coverage.perTest)]) {
        for (const [id, count] of Object.entries(counts)) hits.set(id, (hits.get(id) ?? 0) + count);
      }
      const hitInTests = new Set(Object.values(coverage.perTest).flatMap(Object.keys));
      this.#baselines.set(pathOf(file.filepath), { hits, hitInTests, durationMs: file.result?.duration ?? 0 });
    }
  }

  /** Returns "killed", "survived", "not reached", or "undecided" if the load of the machine may have ended the run. */
  async test(mutant, testFiles) {
    await this.measure(testFiles);
    // Whole files run, because a test may rely on the tests before it.
    this.#order = this.#chooseFiles(mutant, testFiles);
    if (this.#order.length === 0) return "not reached";

    const hits = Math.max(...this.#order.map((file) => this.#baselines.get(file).hits.get(mutant.id) ?? 0));
    const stopWatching = this.#limitCpu();
    const result = await this.#stryker.mutantRun({
      activeMutant: mutant,
      mutantActivation: "static",
      hitLimit: minHitLimit + hitFactor * hits,
      // An empty name matches every test of the file.
      testFilter: this.#order.map((file) => `${file}#`),
    });
    const hasUsedUpCpu = stopWatching();
    if (hasUsedUpCpu) {
      // Once its worker has been terminated, Vitest can wait for it forever in a later run.
      await this.#startVitest();
      return "killed";
    }

    // Stryker's status "timeout" means the hit limit.
    if (result.status === "timeout") return "killed";
    // Stryker overlooks a file that fails before its first test.
    const failure = this.#findFailure();
    if (!failure) {
      if (result.status === "survived") return "survived";
      // No test failed, but Vitest had an error. Under load, a worker may take too long to start.
      return /out of memory/.test(result.errorMessage) ? "killed" : "undecided";
    }
    if (/(Test|Hook) timed out in|ETIMEDOUT/.test(failure.description)) return "undecided";
    this.#killers.set(mutant.file, [failure.file, ...(this.#killers.get(mutant.file) ?? [])]);
    return "killed";
  }

  /** A run ends at its first failure, so the files that killed the mutant's neighbours go first, and then the quickest. */
  #chooseFiles(mutant, testFiles) {
    const baselineOf = (file) => this.#baselines.get(file);
    const reaching = testFiles.filter((file) => baselineOf(file).hits.has(mutant.id));
    // A module's constants are computed for the first test file, but any later file may depend on them.
    const isConstant = reaching.length > 0 && !reaching.some((file) => baselineOf(file).hitInTests.has(mutant.id));
    const files = isConstant ? testFiles : reaching;
    const killers = (this.#killers.get(mutant.file) ?? []).filter((file) => files.includes(file));
    return [...new Set([...killers, ...files.toSorted((a, b) => baselineOf(a).durationMs - baselineOf(b).durationMs)])];
  }

  /** Ends a test that uses too much CPU time. Returns a function that removes the limit, and tells if it was reached. */
  #limitCpu() {
    let isReached = false;
    this.#testStartCpuMs = cpuMs();
    const timer = setInterval(() => {
      if (cpuMs() - this.#testStartCpuMs <= maxTestCpuMs) return;
      isReached = true;
      for (const worker of this.#workers) worker.terminate();
      this.#workers.clear();
    }, 500);
    return () => {
      clearInterval(timer);
      return isReached;
    };
  }

  #findFailure() {
    const findErrors = (task) => [...(task.result?.errors ?? []), ...(task.tasks ?? []).flatMap(findErrors)];
    const failed = this.#stryker.ctx.state.getFiles().find(({ result }) => result?.state === "fail");
    if (!failed) return undefined;
    const file = pathOf(failed.filepath);
    return { file, description: `${file}: ${findErrors(failed)[0]?.message}` };
  }
}
