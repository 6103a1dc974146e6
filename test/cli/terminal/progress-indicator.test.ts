import { expect, test } from "vitest";
import { ProgressLine } from "../../../src/cli/terminal/progress-indicator.ts";
import { Output } from "../../../src/cli/terminal/write-output.ts";
import { fakeIo } from "../fake-io.ts";

test("the first output erases the progress line, and later updates do not bring it back", () => {
  const ran = { code: -1, out: "", err: "", files: {} };
  const plain = fakeIo({}, ran);
  const io = { ...plain, notes: { ...plain.stderr, isTTY: true }, elapsedMs: () => 5000 };
  const progress = new ProgressLine(io);
  progress.update(() => "reading: 1 MB");
  const output = new Output(io, { format: "text" }, () => progress.end());
  output.write("a short line\n");
  expect(ran.err).toBe("\rzk-elect: reading: 1 MB\u001b[K");
  output.flush();
  progress.update(() => "reading: 2 MB");
  expect(ran).toMatchObject({ out: "a short line\n", err: "\rzk-elect: reading: 1 MB\u001b[K\r\u001b[K" });
});
