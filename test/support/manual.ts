/** Reads the pages of the manual, for the tests that check them. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const root = join(import.meta.dirname, "../..");

/** Whether the tests rewrite the samples, instead of checking them. */
export const isUpdating =
  /^golden\b/.test(process.env["npm_lifecycle_event"] ?? "") || Boolean(process.env["UPDATE_DOCS"]);

export const manualPages = [
  "README.md",
  "README.zh-CN.md",
  ...readdirSync(join(root, "docs")).flatMap((name) => (name.endsWith(".md") ? [`docs/${name}`] : [])),
];

export function readPage(name: string): string {
  return readFileSync(join(root, name), "utf8");
}

/** Matches a code block, and captures its language and its lines. */
export const codeBlock = /^```(\w*)\n([\s\S]*?)^```$/gm;

/** Returns the zk-elect commands that a page shows without their output: in `sh` and `text` blocks, and in code spans. */
export function listCommandsWithoutOutput(page: string): string[] {
  const lines = [...page.matchAll(codeBlock)].flatMap(([, language, body = ""]) =>
    language === "sh" || language === "text" ? body.split("\n") : [],
  );
  const spans = Array.from(page.replace(codeBlock, "").matchAll(/`([^`\n]+)`/g), ([, span = ""]) => span);
  const commands = [...lines, ...spans].filter((line) => /^(?:\w.* \| )?zk-elect /.test(line));
  return [...new Set(commands.map((line) => line.replace(/ +#.*/, "")))];
}

/** A row of a table whose first column is "Arguments of `simulate`". */
interface TableExample {
  readonly command: string;
  /** Such as "S2", or "none". */
  readonly leader: string | undefined;
  /** The text of a file that must give the same run. */
  readonly file: string | undefined;
}

export function listTableExamples(page: string): TableExample[] {
  const tables = page.match(/^\| Arguments of `simulate` \|.*\n(?:\|.*\n)+/gm) ?? [];
  const cellsOf = (row: string) => row.replaceAll("`", "").slice("| ".length, -" |".length).split(" | ");
  return tables.flatMap((table) => {
    const [headings = [], , ...rows] = table.trimEnd().split("\n").map(cellsOf);
    return rows.map((cells) => ({
      command: `zk-elect simulate ${cells[0]}`,
      leader: cells[headings.indexOf("Leader at the end")],
      file: cells[headings.indexOf("The same as a file")],
    }));
  });
}

/** The sentence in which a command borrows the table of `simulate`, or one group of its rows. */
const borrowing = /takes the options of \[`simulate`\]\(#simulate\)(?: that ([\w ]+))?(?:, except ([^.]+))?\./;

/** Returns the sections of docs/commands.md by their headings, without their code blocks. */
function readCommandSections(): Map<string, string> {
  return new Map(
    readPage("docs/commands.md")
      .replace(codeBlock, "")
      .split(/^## /m)
      .map((section) => [section.slice(0, section.indexOf("\n")), section]),
  );
}

/** Returns the rows of docs/commands.md whose option has a value, such as `--zxid 8,8,7` or `--tz ZONE`. */
export function listOptionsWithValues(): { command: string; option: string; value: string; meaning: string }[] {
  return [...readCommandSections()].flatMap(([command, section]) => {
    if (!/^[a-z]+$/.test(command)) return [];
    const rows = section.matchAll(/^\| `(--[\w-]+) ([^`]+)` \| (.*) \|$/gm);
    return Array.from(rows, ([, option = "", value = "", meaning = ""]) => ({ command, option, value, meaning }));
  });
}

/** Returns the options that docs/commands.md gives to most commands, and those that it gives to each command. */
export function listDocumentedOptions(): { common: string[]; byCommand: Map<string, string[]> } {
  const sections = readCommandSections();
  const ofSimulate = readOptionTable(sections.get("simulate"));
  const byCommand = new Map<string, string[]>();
  for (const [heading, section] of sections) {
    if (!/^[a-z]+$/.test(heading)) continue;
    const [sentence, group, exceptions = ""] = borrowing.exec(section.replaceAll("\n", " ")) ?? [];
    const isOmitted = (option: string) => exceptions.includes(`\`${option}\``);
    const borrowed = ofSimulate.filter((row) => sentence && (!group || row.group === group) && !isOmitted(row.option));
    const options = [...readOptionTable(section), ...borrowed].map(({ option }) => option);
    byCommand.set(heading, options);
  }
  const common = readOptionTable(sections.get("Options of most commands")).map(({ option }) => option);
  return { common, byCommand };
}

/** A row in bold begins a group. */
function readOptionTable(section = ""): { option: string; group: string }[] {
  const [table = ""] = /^\| Option \|.*\n(?:\|.*\n)+/m.exec(section) ?? [];
  const rows = [];
  let group = "";
  for (const [, title, option] of table.matchAll(/^\| (?:\*\*(.*)\*\*|(?:`-\w`, )?`(--[\w-]+))/gm)) {
    if (title) group = title.toLowerCase();
    if (option) rows.push({ option, group });
  }
  return rows;
}
