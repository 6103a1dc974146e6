// Records elections of real etcd, Curator and ZooKeeper clients. See ../README.md.
//
//   node test/suites/recordings/other-systems/record.mjs [SITUATION…]    by default, all of situations.ts
import { join } from "node:path";
import { importTypeScript } from "../import-typescript.mjs";

process.chdir(join(import.meta.dirname, "../../../.."));
// The "exit" event kills the servers, including paused ones.
process.on("SIGINT", () => process.exit(130));

const { record, situations } = await importTypeScript('export * from "./recorder.ts";', import.meta.dirname);
const names = process.argv.slice(2);
const unknown = names.filter((name) => !Object.hasOwn(situations, name));
if (unknown.length > 0) {
  process.stderr.write(`no such situation: ${unknown.join(", ")}\n`);
  process.exit(2);
}
await record(names.length > 0 ? names : Object.keys(situations));
