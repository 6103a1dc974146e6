// `npm run debug`: runs the program as one plain bundle with a source map. The usual bundles cannot have one, because
// bundle-cli.mjs rewrites their code.
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { build } from "esbuild";
import { copySchemas } from "./embed-json-schemas.mjs";
import { programOptions } from "./esbuild-options.mjs";

const outfile = resolve(".debug/cli/zk-elect.cjs");
await build({ ...programOptions, outfile, sourcemap: true, supported: { "dynamic-import": false } });
copySchemas(".debug");

process.setSourceMapsEnabled(true);
process.env["ZK_ELECT_DEBUG"] = "1";
// npm runs scripts in the package's folder, but file names are relative to where the user typed the command.
process.chdir(process.env["INIT_CWD"] ?? ".");
// The commands that the program suggests begin with this file.
process.argv[1] = outfile;
createRequire(import.meta.url)(outfile);
