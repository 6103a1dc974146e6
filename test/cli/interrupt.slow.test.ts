/** Sends Ctrl-C to the built program while it writes a page. The program signals itself, so no timing is involved. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const program = join(import.meta.dirname, "../../bin/zk-elect.cjs");

/** Replaces an existing page. The signal comes just before the program calls `method` of Node's `module`. */
function interruptAt(command: string, module: string, method: string) {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-interrupt-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const preload = join(folder, "interrupt.cjs");
  writeFileSync(
    preload,
    `const library = require("${module}");
    const original = library.${method};
    library.${method} = (...args) => {
      library.${method} = original;
      process.stdout.write("Ctrl-C");
      process.kill(process.pid, "SIGINT");
      return original(...args);
    };`,
  );
  const cwd = join(folder, "output");
  mkdirSync(cwd);
  writeFileSync(join(cwd, "page.html"), "the old page");
  const args = ["--require", preload, program, ...command.split(" "), "-o", "page.html"];
  const { signal, stdout } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
  expect(stdout).toBe("Ctrl-C");
  return { signal, files: readdirSync(cwd), page: readFileSync(join(cwd, "page.html"), "utf8") };
}

const commands = ["simulate five-server-restart -f html", "explain five-server-restart --why-not 4 -f html"];

test.each(commands)("Ctrl-C while the page is drawn stops %s, and keeps the old file", (command) => {
  expect(interruptAt(command, "node:zlib", "gzipSync")).toEqual({
    signal: "SIGINT",
    files: ["page.html"],
    page: "the old page",
  });
});

test.each(commands)("Ctrl-C while the finished page is put in place lets %s complete it", (command) => {
  const { files, page } = interruptAt(command, "node:fs", "fchmodSync");
  expect(files).toEqual(["page.html"]);
  expect(page).toMatch(/<\/html>\n$/);
});
