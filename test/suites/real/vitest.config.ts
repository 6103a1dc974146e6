// The tests that start real ZooKeeper servers: `npm run test:real`. They need Linux, Java and libzookeeper-java.
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { vitePlugin as pagePlugin } from "../../../src/build/bundle-html-page.mjs";
import { vitePlugin as builtinsPlugin } from "../../../src/build/embed-builtin-scenarios.mjs";
import { vitePlugin as schemasPlugin } from "../../../src/build/embed-json-schemas.mjs";
import { vitePlugin as traditionalPlugin } from "../../../src/build/generate-traditional-chinese.mjs";

export default defineConfig({
  plugins: [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin],
  test: {
    root: join(import.meta.dirname, "../../.."),
    include: ["test/suites/real/**/*.test.ts"],
    globalSetup: ["test/support/global-setup.ts", "test/suites/real/class-archive.ts"],
    reporters: ["default", join(import.meta.dirname, "../../support/summary-reporter.ts")],
    expect: { requireAssertions: true },
    // One ensemble at a time keeps two cores busy.
    fileParallelism: false,
    // An ensemble's cleanup needs signals, which a worker thread does not receive.
    pool: "forks",
    // Longer than the lab's own timeouts, which explain a failure better.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
