import { expect, test } from "vitest";
import { decodeAllText, readFileHead } from "../../../../src/real-ensembles/diagnose/input/peek.ts";

test("no line is lost if a slow pipe reuses one buffer", async () => {
  const lines = ["first\n", "second\n", "third\n", "fourth\n"];
  async function* pieces(): AsyncGenerator<Uint8Array> {
    const buffer = Buffer.alloc(100);
    for (const line of lines) yield buffer.subarray(0, buffer.write(line));
  }
  const { head, allBytes: rest } = await readFileHead(pieces());
  expect([head, await decodeAllText(rest)]).toEqual([lines.join(""), lines.join("")]);
});
