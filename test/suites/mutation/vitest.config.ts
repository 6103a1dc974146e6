/** The configuration of `npm test`, except that it loads the sources with the mutants' switches. See run.mjs. */
import { readFileSync } from "node:fs";
import { mergeConfig, type Plugin, type ViteUserConfig } from "vitest/config";
import projectConfig from "../../../vitest.config.ts";

const sources: Record<string, string> = JSON.parse(readFileSync(process.env["MUTATED_SOURCES"] ?? "", "utf8"));

/** Another plugin loads the Chinese messages and appends an export, so replace only the text of the file itself. */
function addSwitches(code: string, id: string): string | undefined {
  const withSwitches = sources[id];
  return withSwitches && code.replace(readFileSync(id, "utf8"), () => withSwitches);
}

const mutantsPlugin: Plugin = { name: "mutants", transform: { order: "pre", handler: addSwitches } };
// runner.mjs can stop an endless loop only in a thread.
const additions = {
  plugins: [mutantsPlugin],
  test: { setupFiles: ["test/suites/mutation/setup.ts"], pool: "threads" },
};

const { test = {} } = projectConfig({ mode: "quick", command: "serve" });
const projects = (test.projects as ViteUserConfig[]).map((project) => mergeConfig(project, additions));

export default { test: { ...test, projects, reporters: [{}], passWithNoTests: true } };
