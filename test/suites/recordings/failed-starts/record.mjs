// Records fixtures/failed-starts/NAME for each NAME in recipes.ts, or for the given names. See ../README.md.
import { join } from "node:path";
import { Recorder } from "../recorder.ts";
import { recipes } from "./recipes.ts";

const given = process.argv.slice(2);
for (const name of given.length > 0 ? given : Object.keys(recipes)) {
  await Recorder.record(recipes[name], join(import.meta.dirname, "../../../../fixtures/failed-starts", name));
  process.stdout.write(`recorded ${name}\n`);
}
