import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeIo, run } from "../fake-io.ts";

const terminal = { columns: 80, rows: 24, isTyped: true, stdin: "" };

test("with a line editor, a prompt and the answer to a refused line look as they do without one", async () => {
  const lines = ["u", "", "q"];
  const plain = await run(["simulate", "--play"], { ...terminal, stdin: `${lines.join("\n")}\n` });
  const ran = { code: -1, out: "", err: "", files: {} };
  const read = async (prompt: string) => {
    expect(prompt).not.toContain("\n");
    ran.out += prompt;
    return lines.shift();
  };
  const openLineEditor = async () => ({ read, release: () => {} });
  await main(["simulate", "--play"], { ...fakeIo(terminal, ran), openLineEditor });
  expect(ran.out).toContain("no step to undo");
  expect(ran.out).toBe(plain.out);
});

test("a screen has the width that the window has now, and not the one at the start", async () => {
  const narrow = await run(["simulate", "--play"], { ...terminal, columns: 50 });
  const ran = { code: -1, out: "", err: "", files: {} };
  const io = fakeIo(terminal, ran);
  const currentSize = () => ({ columns: 50, rows: 24 });
  await main(["simulate", "--play"], { ...io, stdout: { ...io.stdout, currentSize } });
  expect(ran.out).toBe(narrow.out);
});
