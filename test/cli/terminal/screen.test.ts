import { expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { slowTest } from "../../support/tiers.ts";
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

slowTest("without a line editor, Ctrl-C at a prompt prints only the latest command", async () => {
  const ran = { code: -1, out: "", err: "", files: {} };
  const waiting = new Set<{ text: string }>();
  const printOnInterrupt = (text: string) => {
    const handler = { text };
    waiting.add(handler);
    return () => void waiting.delete(handler);
  };
  let printed: string[] = [];
  async function* stdin() {
    yield* ["99\n", "start 3\n", "99\n", "start 5\n"];
    printed = [...waiting].map(({ text }) => text);
  }
  await main(["simulate", "--play"], { ...fakeIo({ ...terminal, stdin: stdin() }, ran), printOnInterrupt });
  expect(printed).toEqual([expect.stringContaining("--start 3 --start 5")]);
  expect(waiting.size).toBe(0);
});
