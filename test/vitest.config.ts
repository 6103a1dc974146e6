import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { vitePlugin as builtinsPlugin } from "../src/build/builtins.mjs";
import { vitePlugin as pagePlugin } from "../src/build/page.mjs";
import { vitePlugin as schemasPlugin } from "../src/build/schemas.mjs";
import { vitePlugin as traditionalPlugin } from "../src/build/traditional.mjs";

const root = join(import.meta.dirname, "..");
const files = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".test.ts"))
  .map((file) => `test/${file.replaceAll("\\", "/")}`);
const mocking = files.filter((file) => readFileSync(join(root, file), "utf8").includes("vi.mock("));
const plugins = [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin];
const common = { root, setupFiles: ["test/seed.ts"], testTimeout: 120_000, pool: "threads" as const };

export default defineConfig({
  test: {
    root,
    globalSetup: ["test/global-setup.ts"],
    reporters: ["default", `${import.meta.dirname}/summary-reporter.ts`],
    maxWorkers: "100%",
    projects: [
      // The files that a worker runs share its modules, which are then loaded once.
      {
        plugins,
        test: { ...common, name: "shared", include: ["test/**/*.test.ts"], exclude: mocking, isolate: false },
      },
      // Those that replace a module need modules of their own.
      { plugins, test: { ...common, name: "mocking", include: mocking } },
    ],
  },
});
