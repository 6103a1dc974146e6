// Times the start of a copy that was installed from the tarball, and whose first command was `help`.
import { execFileSync, execSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compareWithNode, inTemporaryFolder } from "../measure.mjs";

const root = fileURLToPath(new URL("../../../..", import.meta.url));

function install(folder) {
  const npm = (args) => execSync(`npm ${args} --ignore-scripts --silent`, { cwd: folder, encoding: "utf8" });
  writeFileSync(join(folder, "package.json"), "{}");
  const [{ filename }] = JSON.parse(npm(`pack "${join(root, ".")}" --json`));
  npm(`install --offline --no-audit --no-fund ./${filename}`);
  return join(folder, "node_modules/zk-elect/bin/zk-elect.cjs");
}

export async function bench() {
  // This variable slows every start of Node.js, which would flatter the ratios.
  const certificates = process.env.NODE_EXTRA_CA_CERTS;
  delete process.env.NODE_EXTRA_CA_CERTS;
  await inTemporaryFolder((folder) => {
    const script = install(folder);
    execFileSync(process.execPath, [script, "help"], { stdio: "ignore" });
    compareWithNode("installed simulate (target: ratio 2.2)", ["simulate"], 31, [0], script);
    compareWithNode("installed --version (target: ratio 1.3)", ["--version"], 31, [0], script);
  });
  if (certificates !== undefined) process.env.NODE_EXTRA_CA_CERTS = certificates;
}
