/** Tests that a log copied with markup or quoting gets the same diagnosis as the original log. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { stripMarkupFromText } from "../../../../src/real-ensembles/logs/repair/strip-markup.ts";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";

const folder = join(import.meta.dirname, "../../../../fixtures/logs/3.4.14-pause3-restart");
const recorded = Object.fromEntries(
  readdirSync(folder)
    .filter((file) => file.endsWith(".log"))
    .map((file) => [file, readFileSync(join(folder, file), "utf8")]),
);

async function diagnoseChangedLogs(change: (text: string) => string) {
  const files = Object.fromEntries(Object.entries(recorded).map(([file, text]) => [file, change(text)]));
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings, service } = JSON.parse(out) as {
    findings: { kind: string; sids: number[]; explained?: true }[];
    service: object;
  };
  const causes = findings.filter(({ explained }) => !explained);
  return { code, service, findings: causes.map(({ kind, sids }) => `${kind} ${sids}`) };
}

const eachLine = (change: (line: string) => string) => (text: string) =>
  text
    .split("\n")
    .map((line) => (line === "" ? line : change(line)))
    .join("\n");
const joinStackTraces = (end: string, indent: string) => (text: string) =>
  text.replace(/\n(?!\d{4}-|$)/g, end).replaceAll(`${end}\t`, `${end}${indent}`);
const escapeHtml = (line: string) => line.replace(/&/g, "&amp;").replace(/</g, "&lt;").replace(/>/g, "&gt;");

/** Wraps lines between words, as email programs do. A word longer than `width` gets its own line. */
const wrapLines = (width: number, quote: string) =>
  eachLine((line) => {
    const lines = [""];
    for (const word of line.split(" ")) {
      const last = lines.at(-1) ?? "";
      if (last === "") lines[lines.length - 1] = word;
      else if (last.length + 1 + word.length > width) lines.push(word);
      else lines[lines.length - 1] = `${last} ${word}`;
    }
    return lines.map((one) => `${quote}${one}`).join("\n");
  });

slowTest.each<[string, (text: string) => string]>([
  ["words that grep has coloured", (text) => text.replace(/leader|election/gi, "\x1b[01;31m\x1b[K$&\x1b[m\x1b[K")],
  ["colours as cat -v shows them", eachLine((line) => `^[[32m${line}^[[0m`)],
  ["colours as rsyslog writes them", eachLine((line) => `#033[1;33m${line}#033[0m`)],
  ["colour codes as a web page shows them", eachLine((line) => `[32m${line}[0;39m`)],
  ["HTML line breaks", eachLine((line) => `${escapeHtml(line)}<br>`)],
  ["an HTML element around each line", eachLine((line) => `<div class="line">${escapeHtml(line)}</div>`)],
  ["HTML entities", escapeHtml],
  ["brackets that Markdown escaped", (text) => text.replace(/[[\]]/g, "\\$&")],
  ["other punctuation that Markdown escaped", (text) => text.replace(/[[\]_*<>$()-]/g, "\\$&")],
  [
    "typographic quotes and dashes",
    (text) =>
      text
        .replace(/'/g, "’")
        .replace(/"(.*?)"/g, "“$1”")
        .replace(/ - /g, " – "),
  ],
  ["stack traces that rsyslog joined into one line", joinStackTraces("#012", "#011")],
  ["stack traces joined into one line with \\n", joinStackTraces("\\n", "\\t")],
  ["stack traces joined into one line with spaces", joinStackTraces(" ", "")],
  ["the text form of aws logs get-log-events", eachLine((line) => `EVENTS\t1795341210900\t${line}\t1795341210612`)],
  ["lines that a mail program wrapped", wrapLines(78, "")],
  ["lines that a mail program wrapped and quoted", wrapLines(72, "> ")],
  ["double spaces where lines were wrapped", eachLine((line) => line.replace(/(?<=.{60}\S) (?=[\w(])/, "  "))],
  ["a number above each line", (text) => text.replace(/^/gm, "17\n")],
])("the diagnosis is unchanged by %s", async (_, change) => {
  expect(await diagnoseChangedLogs(change)).toEqual(await diagnoseChangedLogs((text) => text));
});

slowTest("exceptions are found if entries have a prefix of fields and their stack traces do not", async () => {
  const fields = await diagnoseChangedLogs((text) =>
    text.replace(/^(\d{4}\S+ \S+) .*?@\d+\] - /gm, "$1 tid=main level=INFO msg="),
  );
  expect(fields.findings).toEqual((await diagnoseChangedLogs((text) => text)).findings);
});

test("an escaped bracket is found far behind the time, but not on a line without one", () => {
  const message = "Created server with tickTime 2000 for QuorumPeer";
  expect(stripMarkupFromText(`09:53:31 ${message}\\[myid=1\\]`)).toBe(`09:53:31 ${message}[myid=1]`);
  expect(stripMarkupFromText("grep '\\[myid' zk.log")).toBe("grep '\\[myid' zk.log");
});
