// Runs the commands of both READMEs in PowerShell, through npm's own npm.ps1, and expects what a POSIX shell prints.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";

export const powerShellEnv = {
  DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: "1",
  POWERSHELL_TELEMETRY_OPTOUT: "1",
  POWERSHELL_UPDATECHECK: "Off",
};

/** Returns the path of pwsh, or undefined if it is missing and cannot be installed into `folder`. */
export function findPowerShell(folder) {
  if (spawnSync("pwsh", ["-Version"]).status === 0) return "pwsh";
  if (spawnSync("micromamba", ["--version"]).status !== 0) return undefined;
  const args = ["create", "-q", "-y", "-p", folder, "-c", "conda-forge", "powershell"];
  const { status, stderr } = spawnSync("micromamba", args, { encoding: "utf8" });
  assert.equal(status, 0, stderr);
  return join(folder, "bin/pwsh");
}

/** The commands that run the program, as a user of a clone types them. */
function listCommands(readme) {
  const [, start] = /`(npm start -s [^`]+)`/.exec(readme);
  const blocks = [...readme.matchAll(/^```(?:sh|console)\n(.*?)^```/gms)].flatMap(([, lines]) => lines.split("\n"));
  const commands = blocks.flatMap((line) => /^(?:\$ )?((?:zk-elect|npm start) .*?)(?: +#.*)?$/.exec(line)?.[1] ?? []);
  return commands.map((command) => command.replaceAll("zk-elect ", `${start} `));
}

/**
 * @param clone is built
 * @param npmFolder contains node_modules/npm, as the folder of Node.js does on Windows
 */
export function checkReadmesInPowerShell({ pwsh, root, clone, npmFolder, env }) {
  cpSync(join(npmFolder, "node_modules/npm/bin/npm.ps1"), join(npmFolder, "npm.ps1"));
  for (const samples of ["fixtures/logs", "fixtures/homework"]) {
    cpSync(join(root, samples), join(clone, samples), { recursive: true });
  }
  const options = {
    cwd: clone,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "pipe"],
    env: {
      ...env,
      PATH: `${npmFolder}${delimiter}${env.PATH}`,
      ...powerShellEnv,
    },
  };
  const runInPowerShell = (command) => {
    writeFileSync(join(clone, "typed.ps1"), `${command}\nexit $LASTEXITCODE\n`);
    return spawnSync(pwsh, ["-NoProfile", "-File", "typed.ps1"], options);
  };
  assert.equal(runInPowerShell("(Get-Command npm).Source").stdout.trim(), join(npmFolder, "npm.ps1"));

  const done = new Set();
  for (const page of ["README.md", "README.zh-CN.md"]) {
    const readme = readFileSync(join(root, page), "utf8");
    writeFileSync(join(clone, "cluster.yaml"), /^```yaml\n(.*?)^```/ms.exec(readme)[1]);
    const commands = listCommands(readme);
    assert.ok(
      commands.some((command) => command.includes("| jq")),
      `${page} has no JSON pipe`,
    );
    const [setInSh = ""] = /export ZK_ELECT_LANG[^`]+/.exec(readme) ?? [];
    const [setInPowerShell = ""] = /\$env:ZK_ELECT_LANG[^`]+/.exec(readme) ?? [];
    // The pages share most commands. The first one runs again, in the language that its page sets.
    for (const command of commands.filter((command, index) => index === 0 || !done.has(command))) {
      done.add(command);
      const expected = spawnSync("sh", ["-c", `${setInSh}\n${command}`], options);
      assert.ok([0, 1].includes(expected.status), `${command}\n${expected.stderr}`);
      const { status, stdout, stderr } = runInPowerShell(`${setInPowerShell}\n${command}`);
      assert.deepEqual(
        { status, stdout },
        { status: expected.status, stdout: expected.stdout },
        `${command}\n${stderr}`,
      );
    }
  }
}
