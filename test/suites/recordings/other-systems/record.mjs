// Records elections of real etcd, Curator and ZooKeeper clients. See ../README.md.
//
//   node test/suites/recordings/other-systems/record.mjs [SITUATION…]    by default, all of situations.ts
import { join } from "node:path";
import { record, situations } from "./recorder.ts";

process.chdir(join(import.meta.dirname, "../../../.."));
// The "exit" event kills the servers, including paused ones.
process.on("SIGINT", () => process.exit(130));

const names = process.argv.slice(2);
const unknown = names.filter((name) => !Object.hasOwn(situations, name));
if (unknown.length > 0) {
  process.stderr.write(`no such situation: ${unknown.join(", ")}\n`);
  process.exit(2);
}
await record(names.length > 0 ? names : Object.keys(situations));
