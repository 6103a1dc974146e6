/** Tests behaviour that needs a real terminal. The `script` command creates one. */
import { spawn, spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { hangLimitMs } from "../../support/property-runs.ts";

const program = `${process.execPath} bin/zk-elect.cjs`;
const hasTerminal = spawnSync("script", ["-qfc", "true", "/dev/null"]).status === 0;

test.skipIf(!hasTerminal).each([
  ["exit 1", true],
  ["no-such-pager", true],
  ["kill -9 $$", true],
  ["cat >/dev/null", false],
  ["true", false],
])("long output is printed only if the pager fails: %s", (pager, isPrinted) => {
  const { stdout } = spawnSync("script", ["-qfc", `stty rows 5 cols 80; ${program} simulate --lang en`, "/dev/null"], {
    env: { ...process.env, TERM: "xterm", ZK_ELECT_PAGER: pager },
  });
  expect(stdout.includes("S3 and S5 fail")).toBe(isPrinted);
});

test.skipIf(!hasTerminal)("on a real terminal, each Enter shows the next row", async () => {
  const child = spawn("script", ["-qfc", `${program} simulate --play --lang en`, "/dev/null"], {
    env: { ...process.env, TERM: "xterm", LANG: "C.UTF-8" },
  });
  let shown = "";
  const waiting: { text: string; come: () => void }[] = [];
  child.stdout.on("data", (piece) => {
    shown += piece;
    for (const { text, come } of waiting) if (shown.includes(text)) come();
  });
  const comes = (text: string) =>
    new Promise<void>((come) => {
      waiting.push({ text, come });
      if (shown.includes(text)) come();
    });
  await comes("q: stop");
  expect(shown).not.toContain("at first");
  child.stdin.write("\n");
  await comes("at first");
  expect(shown).not.toContain("S3 and S5 fail");
  child.stdin.write("\n");
  await comes("S3 and S5 fail");
  child.stdin.end("q\n");
  await new Promise((ended) => child.once("close", ended));
});

/** `script` types `input`, and then Ctrl-D. */
function typeAtOnce(command: string, input: string) {
  const env = { ...process.env, TERM: "xterm" };
  return spawnSync("script", ["-qefc", command, "/dev/null"], { input, env, encoding: "utf8", timeout: hangLimitMs });
}

test.skipIf(!hasTerminal)("a Ctrl-D that is typed before the first prompt ends the program", () => {
  const { error, status, stdout } = typeAtOnce(`${program} simulate --play --lang en`, "");
  expect({ error, status }).toEqual({ error: undefined, status: 0 });
  expect(stdout).toContain("Row 0 of");
});

test.skipIf(!hasTerminal)("the terminal leaves raw mode before the work that is done at exit", () => {
  const report = `data:text/javascript,process.on("exit", () => console.log("raw=" + process.stdin.isRaw))`;
  const command = `${process.execPath} --import '${report}' bin/zk-elect.cjs simulate --play`;
  expect(typeAtOnce(command, "q\n").stdout).toContain("raw=false");
});
