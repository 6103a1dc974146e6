import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { defineConfig } from "vitest/config";
import { vitePlugin as pagePlugin } from "../src/build/bundle-html-page.mjs";
import { vitePlugin as builtinsPlugin } from "../src/build/embed-builtin-scenarios.mjs";
import { vitePlugin as schemasPlugin } from "../src/build/embed-json-schemas.mjs";
import { vitePlugin as traditionalPlugin } from "../src/build/generate-traditional-chinese.mjs";
import { bindImportsPlugin } from "./bind-imports.ts";
import { tableAsBuiltPlugin } from "./table-as-built.ts";

// The workers inherit these V8 flags. They keep all modules loaded, so each garbage collection is expensive: start with
// a large heap, and keep compiled code.
setFlagsFromString("--min-semi-space-size=32 --max-semi-space-size=32 --initial-old-space-size=512");
setFlagsFromString("--no-flush-bytecode");
// Most code is hot for only one test file, so optimizing it eagerly costs more CPU time than it saves.
setFlagsFromString("--no-turbo-inlining");
// Four times the default budget. Later versions of Node do not have this flag.
if (process.versions.node.startsWith("20.")) setFlagsFromString("--interrupt-budget=270000");

const root = join(import.meta.dirname, "..");
const files = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".test.ts"))
  .map((file) => `test/${file.replaceAll("\\", "/")}`)
  // The tests in test/real need Java, and have their own configuration.
  .filter((file) => !file.startsWith("test/real/"));
const mocking = files.filter((file) => readFileSync(join(root, file), "utf8").includes("vi.mock("));
const plugins = [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin, tableAsBuiltPlugin];
const common = { root, setupFiles: ["test/seed.ts"], testTimeout: 120_000, pool: "threads" as const };

export default defineConfig({
  test: {
    root,
    globalSetup: ["test/global-setup.ts"],
    reporters: ["default", `${import.meta.dirname}/summary-reporter.ts`],
    maxWorkers: "100%",
    projects: [
      // The test files that a worker runs share its modules, so each module is loaded only once.
      {
        plugins: [...plugins, bindImportsPlugin],
        test: { ...common, name: "shared", include: files, exclude: mocking, isolate: false },
      },
      // Test files that mock a module must be isolated from the others.
      { plugins, test: { ...common, name: "mocking", include: mocking } },
    ],
  },
});
