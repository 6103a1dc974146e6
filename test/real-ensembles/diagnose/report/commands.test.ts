import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { wrap } from "../../../../src/core/render/text-width.ts";
import { formatShellCommand } from "../../../../src/core/text/shell-quote.ts";

const folder = join(import.meta.dirname, "../../../../src/real-ensembles/diagnose");

/** The lines of all message files, with X for each value. */
function readMessages(language: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith(`.${language}.ts`),
  );
  const text = files.map((file) => readFileSync(join(folder, file), "utf8")).join("\n");
  return text.replace(/\$\{[^{}\n]*\}/g, "X").split("\n");
}

/** In a Chinese sentence, a command stands out as several Latin words. So this needs no list of programs. */
const latinWords =
  /(?<=[\p{Script=Han}，：；、。（“] ?)[a-z][\w.-]*(?: [!-~]+)+(?= ?[\p{Script=Han}，：；、。）（”])/gu;
const terms = /^(?:headless Service|principal |service account|subject alternative name|zxid )/;

test("no command in any fix is wrapped, in English or Chinese", () => {
  const chinese = readMessages("zh-CN");
  const found = new Set(chinese.flatMap((line) => line.match(latinWords) ?? []));
  const commands = [...found].filter((words) => !terms.test(words) && !words.includes("${"));
  expect(commands).toContain("echo srvr | nc HOST 2181");
  const wrapped = [...readMessages("en"), ...chinese].flatMap((line) => {
    const pieces = wrap(line, 1);
    return commands.filter((command) => line.includes(command) && !pieces.some((piece) => piece.includes(command)));
  });
  expect(wrapped).toEqual([]);
});

test("a command stays whole with any paths", () => {
  const command = formatShellCommand(["explain", ".", "my copy/zk 1", "备份，第二份/zk2", "in/zk3", "zoo.cfg"]);
  expect(wrap(command, 20)).toEqual([command]);
});

test("the sentence around a command is wrapped as usual", () => {
  expect(wrap("Run zkServer.sh status on each server, or ping S1.", 1)).toEqual([
    ...["Run", "zkServer.sh status", "on", "each"],
    ...["server,", "or", "ping", "S1."],
  ]);
});
