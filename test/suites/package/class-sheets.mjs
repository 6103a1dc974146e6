// Runs the loops of docs/homework.md, and expects the same sheets from bash and from PowerShell.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { powerShellEnv } from "./powershell.mjs";

/**
 * @param pwsh undefined if PowerShell is missing
 * @param root is built
 */
export function checkClassSheets({ pwsh, root, folder }) {
  const page = readFileSync(join(root, "docs/homework.md"), "utf8");
  mkdirSync(join(folder, "bin"), { recursive: true });
  symlinkSync(join(root, "bin/zk-elect.cjs"), join(folder, "bin/zk-elect"));
  const env = { ...process.env, ...powerShellEnv, PATH: `${join(folder, "bin")}${delimiter}${process.env.PATH}` };
  const runLoop = (language, shell, ...options) => {
    const [, loop] = new RegExp(`^\`\`\`${language}\\n(.*)`, "m").exec(page);
    const cwd = join(folder, language);
    mkdirSync(cwd);
    execFileSync(shell, [...options, loop], { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
    return new Map(readdirSync(cwd).map((name) => [name, readFileSync(join(cwd, name), "utf8")]));
  };

  const sheets = runLoop("bash", "bash", "-c");
  assert.equal(new Set(sheets.values()).size, 30);
  const [task] = /(?<=^Task: ).*/m.exec(page);
  assert.ok(sheets.get("17.md").includes(task), "17.md is not the sheet of seed 17");
  if (pwsh) assert.deepEqual(runLoop("powershell", pwsh, "-NoProfile", "-Command"), sheets);
}
