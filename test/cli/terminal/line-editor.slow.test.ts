/** Types into a shell in tmux, and reads its screen. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, test } from "vitest";

const program = `${process.execPath} bin/zk-elect.cjs`;
const play = `${program} simulate --servers 3 --leader 3 --play`;
const hasTmux = spawnSync("tmux", ["-V"]).status === 0;

describe.skipIf(!hasTmux)("at a prompt on a real terminal", { timeout: 120_000 }, () => {
  let folder = "";
  const tmux = (...args: string[]) =>
    spawnSync("tmux", ["-u", "-f", "/dev/null", "-S", join(folder, "socket"), ...args], { encoding: "utf8" }).stdout;
  /** Each argument is text, or the name of a key. */
  const press = (...keys: string[]) => tmux("send-keys", ...keys);

  async function waitFor(pattern: RegExp): Promise<string> {
    for (const deadline = Date.now() + 60_000; ; await setTimeout(100)) {
      const shown = tmux("capture-pane", "-p", "-J").replace(/ +$/gm, "").trimEnd();
      if (pattern.test(shown)) return shown;
      if (Date.now() > deadline) throw new Error(`the screen does not show ${pattern}:\n${shown}`);
    }
  }

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "zk-elect-tmux-"));
    // Unlike bash, sh neither edits its line nor repairs the terminal.
    const shell = `env -i PATH="$PATH" HOME=${folder} LANG=C.UTF-8 TERM=xterm PS1='$ ' sh -i`;
    tmux("new-session", "-d", "-x", "80", "-y", "24", "-c", process.cwd(), shell);
    await waitFor(/^\$$/);
  });
  afterEach(() => {
    tmux("kill-server");
    rmSync(folder, { recursive: true, force: true });
  });

  async function start(command: string): Promise<void> {
    press(command, "Enter");
    await waitFor(/Row 0 of .*\)$|第 0.*）$|back, q: stop\)$/);
  }

  async function expectUsualMode(): Promise<void> {
    press("stty -a | grep -oE -- '-?(icanon|isig)' | xargs", "Enter");
    expect(await waitFor(/isig -?icanon\n\$$/)).toMatch(/\nisig icanon\n\$$/);
  }

  test("the arrows, Home and End repair a line from the history", async () => {
    await start(play);
    press("ail 2x", "Enter");
    await waitFor(/not understood.*\nRow 0.*\)$/);
    press("Up", "Home", "f", "End", "Left", "BSpace", "1", "DC", "Enter");
    expect(await waitFor(/Row 2/)).toMatch(/S1 fails +down/);
  });

  test("the cursor and Backspace take a Chinese character as a whole", async () => {
    await start(`${play} --lang zh-CN`);
    press("S1恢复机", "Left", "BSpace", "BSpace", "已宕", "Left", "BSpace", "Enter");
    expect(await waitFor(/第 2/)).toMatch(/S1 宕机 +/);
  });

  test("lines that are typed ahead all run, and leave one clean screen", async () => {
    await start(play);
    press("fail 1", "Enter", "Enter", "start 1", "Enter", "write", "Enter", "fai");
    const shown = await waitFor(/3\. 1 write.*fai$/s);
    expect(shown.match(/S1 +S2 +S3/g)).toHaveLength(1);
    expect(shown.match(/Row \d/g)).toHaveLength(1);
  });

  test("Ctrl-Space, which switches a Chinese input method, does not end the program", async () => {
    await start(play);
    press("C-Space", "Enter");
    expect(await waitFor(/Row 1 of/)).toContain("at first");
  });

  test("a reply of any length is erased with its screen", async () => {
    await start(play);
    // One of these ends in the last column.
    for (let spaces = 9; spaces <= 13; spaces++) press(`${" ".repeat(spaces)}1`, "Enter");
    press("fail 1", "Enter");
    expect(await waitFor(/S1 fails.*\)$/s)).toMatch(/--play\n3 servers[^\n]*\nThe higher[^\n]*\n\n +S1/);
  });

  test.each([
    ["q", ["q", "Enter"], 0],
    ["Ctrl-D", ["C-d"], 0],
    ["Ctrl-C", ["fail", "C-c"], 130],
  ])("%s ends the program, and restores the terminal", async (_, keys, code) => {
    await start(play);
    press(...keys);
    await waitFor(/\n\$$/);
    press("echo code $?", "Enter");
    await waitFor(new RegExp(`code ${code}\\n\\$$`));
    await expectUsualMode();
  });

  test.each(["", "TERM=dumb "])("in %j, Ctrl-C prints the command that repeats the run", async (setting) => {
    await start(setting + play);
    press("heal", "Enter");
    await waitFor(/network heals/);
    press("C-c");
    await waitFor(/To repeat this run:\n.*\n\$$/s);
    press("echo code $?", "Enter");
    expect(await waitFor(/code \d+\n\$$/)).toContain("code 130");
  });

  test("Ctrl-C also ends a script that has started the program", async () => {
    await start(`sh -c '${play}; echo goes $((0 + 1)) step further'`);
    press("C-c");
    expect(await waitFor(/\n\$$/)).not.toContain("goes 1");
  });

  test("Ctrl-Z stops a parent such as npm too, and fg shows the table and the unfinished line again", async () => {
    await start(`sh -c '${play}; true'`);
    press("Enter", "fail", "C-z");
    await waitFor(/Stopped.*\n\$$/);
    await expectUsualMode();
    press("fg", "Enter");
    await waitFor(/\$ fg\n.*at first.*\) fail$/s);
    press("Left", "Right", " 1", "Enter");
    await waitFor(/S1 fails +down/);
  });

  test.each([
    ["simulate --play", /at first.*\)$/s, /^5 servers, so 3 votes are needed\..*$/m],
    ["learn 1", /2\/3.*stop\)$/s, /(?<=2\/3\)\n\n).*/],
  ])("the next screen of %s uses the width of a resized window", async (command, nextScreen, firstLine) => {
    await start(`${program} ${command}`);
    tmux("resize-window", "-x", "60", "-y", "50");
    // tmux resizes the terminal a moment after the window.
    const terminal = tmux("display-message", "-p", "#{pane_tty}").trim();
    await expect
      .poll(() => String(spawnSync("stty", ["-F", terminal, "size"]).stdout), { timeout: 60_000 })
      .toBe("50 60\n");
    press("Enter");
    const [line = ""] = firstLine.exec(await waitFor(nextScreen)) ?? [];
    expect(line.length).toBeGreaterThan(40);
    expect(line.length).toBeLessThanOrEqual(60);
  });
});
