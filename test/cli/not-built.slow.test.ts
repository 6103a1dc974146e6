import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

test("a clone in which nothing was installed says what to run", () => {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-clone-"));
  try {
    cpSync(join(import.meta.dirname, "../../bin"), join(folder, "bin"), { recursive: true });
    const { status, stdout, stderr } = spawnSync(process.execPath, [join(folder, "bin/zk-elect.cjs"), "simulate"], {
      encoding: "utf8",
    });
    expect([status, stdout, stderr]).toEqual([2, "", "zk-elect: not installed yet; in its folder run: npm ci\n"]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
