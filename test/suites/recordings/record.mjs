// Records the logs of real ZooKeeper servers. See README.md.
//
//   node test/suites/recordings/record.mjs                      lists the recipes
//   node test/suites/recordings/record.mjs [--out DIR] NAME…    records into DIR/NAME, by default into fixtures/logs/NAME
import { join } from "node:path";
import { parseArgs } from "node:util";
import { recipes } from "./recipes.ts";
import { Recorder } from "./recorder.ts";

const { values, positionals: names } = parseArgs({
  options: { out: { type: "string", default: join(import.meta.dirname, "../../../fixtures/logs") } },
  allowPositionals: true,
});
const unknown = names.filter((name) => !Object.hasOwn(recipes, name));
if (unknown.length > 0) {
  process.stderr.write(`no such recipe: ${unknown.join(", ")}\n`);
  process.exit(2);
}
if (names.length === 0) process.stdout.write(`${Object.keys(recipes).join("\n")}\n`);
for (const name of names) {
  try {
    await Recorder.record(recipes[name], join(values.out, name));
    process.stdout.write(`recorded ${name}\n`);
  } catch (error) {
    process.stderr.write(`${name}: ${error.message}\n`);
    process.exitCode = 1;
  }
}
