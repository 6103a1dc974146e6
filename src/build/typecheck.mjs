// Checks the types with TypeScript 7, which is eight times as fast as the TypeScript 6 whose API the build uses.
// It is installed on first use, because as a dependency it would add 35 MB to every first `npm start`.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";

const version = "7.1.2";
const folder = `node_modules/.cache/typescript-${version}`;
// Node.js 20.1 cannot load the package's bin/tsc, an ES module without an extension.
const compiler = `${folder}/node_modules/typescript/lib/tsc.js`;

function run(command) {
  const { status } = spawnSync(command, { shell: true, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

if (!existsSync(compiler)) run(`npm install --no-save --ignore-scripts --prefix ${folder} typescript@${version}`);
for (const project of [".", "src/teaching/page"]) run(`node ${compiler} -p ${project}`);
