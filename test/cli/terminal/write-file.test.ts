import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createOutputFile } from "../../../src/cli/node/write-file.ts";

function createFolder(): string {
  const folder = fs.mkdtempSync(join(tmpdir(), "zk-elect-write-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  return folder;
}

function save(file: string, text: string): void {
  const output = createOutputFile(file);
  output.write(text);
  output.commit();
}

test.each(["link/out", "link/../b/out"])("the relative link %s starts from its real folder", (file) => {
  const folder = createFolder();
  fs.mkdirSync(join(folder, "a/b"), { recursive: true });
  fs.symlinkSync("a/b", join(folder, "link"));
  fs.symlinkSync("../run", join(folder, "a/b/out"));
  save(`${folder}/${file}`, "table");
  expect(fs.readFileSync(join(folder, "a/run"), "utf8")).toBe("table");
});

test("a descriptor is written at its position, and stays open", () => {
  const log = join(createFolder(), "log");
  const fd = fs.openSync(log, "w");
  fs.writeSync(fd, "before ");
  save(`/dev/fd/${fd}`, "table");
  fs.writeSync(fd, " after");
  fs.closeSync(fd);
  expect(fs.readFileSync(log, "utf8")).toBe("before table after");
});
