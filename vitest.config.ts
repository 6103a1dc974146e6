import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { defineConfig } from "vitest/config";
import { vitePlugin as pagePlugin } from "./src/build/bundle-html-page.mjs";
import { vitePlugin as builtinsPlugin } from "./src/build/embed-builtin-scenarios.mjs";
import { vitePlugin as schemasPlugin } from "./src/build/embed-json-schemas.mjs";
import { vitePlugin as traditionalPlugin } from "./src/build/generate-traditional-chinese.mjs";
import { bindImportsPlugin } from "./test/bind-imports.ts";
import { hangLimitMs } from "./test/property-runs.ts";
import { tableAsBuiltPlugin } from "./test/table-as-built.ts";

// These flags and test/bind-imports.ts together save more than a tenth of the CPU time of `npm test`.
// The workers inherit these V8 flags. They keep all modules loaded, so each garbage collection is expensive: start with
// a large heap, and keep compiled code.
setFlagsFromString("--min-semi-space-size=32 --max-semi-space-size=32 --initial-old-space-size=512");
setFlagsFromString("--no-flush-bytecode");
// Most code is hot for only one test file, so optimizing it eagerly costs more CPU time than it saves.
setFlagsFromString("--no-turbo-inlining");
// Four times the default budget. Later versions of Node do not have this flag.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=270000");

const root = import.meta.dirname;
const testFiles = readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".test.ts"))
  .map((file) => `test/${file.replaceAll("\\", "/")}`);
const filesWith = (text: string) => testFiles.filter((file) => readFileSync(join(root, file), "utf8").includes(text));

/** The tests in test/real need Java, and have their own configuration. */
const real = "test/real/**";
const slow = "test/**/*.slow.test.ts";

/** Returns the files that a mode leaves out. `test/tiers.ts` describes the modes. */
function excludedIn(mode: string): string[] {
  if (mode === "quick") return [real, slow];
  if (mode !== "slow") return [real];
  const sampled = filesWith('/tiers.ts"');
  return [real, ...testFiles.filter((file) => !file.endsWith(".slow.test.ts") && !sampled.includes(file))];
}

export default defineConfig(({ mode }) => {
  const exclude = excludedIn(mode);
  const mocking = filesWith("vi.mock(");
  const plugins = [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin, tableAsBuiltPlugin];
  const common = {
    root,
    env: { TEST_TIER: mode },
    setupFiles: ["test/seed.ts"],
    testTimeout: hangLimitMs,
    hookTimeout: hangLimitMs,
    pool: "threads" as const,
  };
  return {
    test: {
      root,
      globalSetup: ["test/global-setup.ts"],
      reporters: ["default", join(root, "test/summary-reporter.ts")],
      maxWorkers: "100%",
      projects: [
        // The test files that a worker runs share its modules, so each module is loaded only once.
        {
          plugins: [...plugins, bindImportsPlugin],
          test: {
            ...common,
            name: "shared",
            include: ["test/**/*.test.ts"],
            exclude: [...exclude, ...mocking],
            isolate: false,
          },
        },
        // Test files that mock a module must be isolated from the others.
        { plugins, test: { ...common, name: "mocking", include: mocking, exclude } },
      ],
    },
  };
});
