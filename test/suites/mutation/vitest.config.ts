/** The configuration of `npm test`, except that it loads the sources with the mutants' switches. See run.mjs. */
import { readFileSync } from "node:fs";
import { mergeConfig, type Plugin, type ViteUserConfig } from "vitest/config";
import projectConfig from "../../../vitest.config.ts";

const sources: Record<string, string> = JSON.parse(readFileSync(process.env["MUTATED_SOURCES"] ?? "", "utf8"));
const mutantsPlugin: Plugin = { name: "mutants", enforce: "pre", load: (id) => sources[id] };
const additions = { plugins: [mutantsPlugin], test: { setupFiles: ["test/suites/mutation/setup.ts"] } };

const { test } = projectConfig({ mode: "quick", command: "serve" });
const projects = (test?.projects as ViteUserConfig[]).map((project) => mergeConfig(project, additions));

export default { test: { ...test, projects, reporters: [{}], passWithNoTests: true } };
