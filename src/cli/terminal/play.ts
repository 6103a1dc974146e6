import type { Io } from "../../app/files/io.ts";
import { noticeMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";

/**
 * Shows a rendered board one row at a time, and then the text below it one paragraph at a time. Enter advances, a
 * number jumps to that row, and `q` quits.
 */
export async function playBoard(text: string, language: Language, { stdin, stdout }: Io): Promise<void> {
  const parts = splitBoard(text);
  let next = 1;
  const show = (part: string) => stdout.write(`${part}\n`);
  show(parts[0] ?? "");
  stdout.write(noticeMessagesOf(language).play);
  for await (const typed of stdin()) {
    for (const line of typed.replace(/\n$/, "").split("\n")) {
      const wish = line.trim();
      if (/^q/i.test(wish)) return;
      if (/^\d+$/.test(wish)) {
        next = Math.max(1, Math.min(parts.length, Number(wish) + 1));
        show(["", ...parts.slice(0, next)].join("\n"));
      } else {
        // Move the cursor up and erase the empty line that Enter added.
        stdout.write("\u001b[1A\u001b[2K");
        show(parts[next++] ?? "");
      }
      if (next >= parts.length) return;
    }
  }
}

/** Matches ANSI colour escape sequences. */
const colourEscape = /\p{Cc}\[[\d;]*m/gu;

/**
 * Splits a rendered board into the parts to show in turn: everything up to the column headings, each row, and each
 * paragraph below.
 */
function splitBoard(text: string): string[] {
  const lines = text.trimEnd().split("\n");
  const plain = lines.map((line) => line.replace(colourEscape, ""));
  const head = plain.findIndex((line) => /^ +S\d+/.test(line));
  if (head < 0) return [text.trimEnd()];
  const labels = plain[head]?.search(/\S/) ?? 0;
  const end = lines.findIndex((line, at) => at > head && line === "");
  const board = lines.slice(head + 1, end < 0 ? undefined : end);
  const rows: string[] = [];
  for (const line of board) {
    // A line with no cells is the continuation of a wrapped row label.
    const isMore = rows.length > 0 && line.replace(colourEscape, "").length <= labels;
    if (isMore) rows.push(`${rows.pop()}\n${line}`);
    else rows.push(line);
  }
  const below =
    end < 0
      ? []
      : lines
          .slice(end + 1)
          .join("\n")
          .split("\n\n");
  return [lines.slice(0, head + 1).join("\n"), ...rows, ...below.map((part) => `\n${part}`)];
}
