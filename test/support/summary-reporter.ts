import type { Reporter, TestModule } from "vitest/node";

/** Ends a test run with a machine-readable summary line, such as `12 passed, 0 failed`. */
export default class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const count = (state: string) => tests.filter((test) => test.result().state === state).length;
    // A file that failed to load has no tests, so count the file itself as one failure.
    const broken = modules.filter(
      (module) => module.state() === "failed" && [...module.children.allTests()].length === 0,
    );
    const failed = count("failed") + broken.length + errors.length;
    const skipped = count("skipped");
    const isQuickTier = process.argv.join(" ").includes("--mode quick");
    if (isQuickTier && skipped > 0) process.stdout.write("\nThe skipped tests are slow; npm run test:slow runs them.");
    process.stdout.write(`\n${count("passed")} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}\n`);
  }
}
