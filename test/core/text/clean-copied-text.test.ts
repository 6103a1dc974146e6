import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { stripPasteArtifacts } from "../../../src/core/text/clean-copied-text.ts";
import { run } from "../../cli/fake-io.ts";
import { sample, sampleEach } from "../../support/tiers.ts";

const mapLines = (text: string, change: (line: string) => string) =>
  text.replace(/\n$/, "").split("\n").map(change).join("\n");

const numberLines = (text: string, front: (at: number) => string) => {
  let at = 0;
  return mapLines(text, (line) => `${front(++at)}${line}`);
};

/** Functions that change a text as copying it from a web page, an email or an old editor does. */
const copies: Readonly<Record<string, (text: string) => string>> = {
  "in a Markdown block": (text) => `\`\`\`yaml\n${text}\`\`\`\n`,
  "in a code block below a sentence": (text) => `Here it is:\n\n~~~\n${text}~~~\n\nWhy does it lead?\n`,
  "in a code block without a closing fence": (text) => `\`\`\`\n${text}`,
  "as a quotation in an email": (text) => mapLines(text, (line) => `> ${line}`),
  "as a nested quotation": (text) => mapLines(text, (line) => (line === "" ? ">>" : `>> ${line}`)),
  "as a quoted code block": (text) => mapLines(`\`\`\`\n${text}\`\`\``, (line) => `> ${line}`),
  "with line numbers from grep -n": (text) => numberLines(text, (at) => `${at}:`),
  "with line numbers from cat -n": (text) => numberLines(text, (at) => `${String(at).padStart(6)}\t`),
  "with line numbers from bat": (text) => numberLines(text, (at) => `${String(at).padStart(4)}   │ `),
  "in a diff": (text) => mapLines(text, (line) => `+${line}`),
  "with terminal colour codes": (text) =>
    mapLines(text, (line) => line.replace(/^(\s*)(\S+)/, "$1\u001b[1;34m$2\u001b[0m")),
  "with shell prompts around it": (text) => `me@host:~$ cat it\n${text}me@host:~$ \n`,
  "with CR line endings": (text) => text.replaceAll("\n", "\r"),
  "with CRLF line endings": (text) => text.replaceAll("\n", "\r\n"),
  "with indentation": (text) => mapLines(text, (line) => `    ${line}`),
  "with no-break spaces as indentation": (text) => mapLines(text, (line) => `\u00a0\u00a0${line}`),
};

describe.each(sample(Object.entries(copies)))("text that was copied %s", (_, copy) => {
  test("a pasted scenario is read like the original", async () => {
    const text = (await run(["scenarios", "late-joiner"])).out;
    const files = { "plain.yaml": text, "copied.yaml": copy(text) };
    const [plain, copied] = [
      await run(["simulate", "plain.yaml", "--json"], { files }),
      await run(["simulate", "copied.yaml", "--json"], { files }),
    ];
    expect(copied.err).toBe("");
    expect(copied.out).toBe(plain.out);
  });

  sampleEach([
    ["one event per line", "ndjson"],
    ["a JSON array", "json"],
  ])("a pasted trace (%s) is read like the original", async (_, format) => {
    const text = (await run(["simulate", "late-joiner", "-f", format])).out;
    const files = { plain: text, copied: copy(text) };
    for (const command of ["table", "explain"]) {
      const copied = await run([command, "copied"], { files });
      expect(copied.err).toBe("");
      expect(copied.out).toBe((await run([command, "plain"], { files })).out);
    }
  });
});

test("data outside a code block is read too", () => {
  const text = "servers: 3\n```\nleader: 1\n```\n";
  expect(stripPasteArtifacts(text)).toBe("servers: 3\n   \nleader: 1\n   \n");
});

test("stripPasteArtifacts preserves the length of the text, and adds nothing but whitespace", async () => {
  const piece = fc.constantFrom(
    ">",
    "> ",
    "```",
    "~~~yaml",
    "\n",
    "\r",
    "\r\n",
    "\u00a0",
    " ",
    "a: 1",
    "{",
    '"',
    "-",
    "+",
    "1:",
    "2:",
    "$ ",
    "\u001b[0m",
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 20 }), (pieces) => {
      const text = pieces.join("");
      const plain = stripPasteArtifacts(text);
      expect(plain.length).toBe(text.length);
      expect(plain.replace(/\s/g, "").length).toBeLessThanOrEqual(text.replace(/\s/g, "").length);
    }),
  );
});

test("a table is no diff just because its border begins with +", () => {
  const table = "+-----+------+\n| sid | zxid |\n| 1   | 8    |\n";
  expect(stripPasteArtifacts(table)).toBe(table);
});
