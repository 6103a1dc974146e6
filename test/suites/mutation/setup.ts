/** Runs before each test file. */
import * as fc from "fast-check";

// Any failure kills a mutant, so looking for the smallest one would only cost time.
fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true });

// Test files share their modules, so Stryker's counts would otherwise include the files that ran before.
const { __stryker__ } = globalThis as { __stryker__?: { mutantCoverage?: object } };
if (__stryker__?.mutantCoverage) Object.assign(__stryker__.mutantCoverage, { static: {}, perTest: {} });
