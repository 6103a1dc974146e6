import { execFileSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { translateTopLevelName } from "../src/core/importers/aliases/chinese-fields.ts";
import { matchColumnName } from "../src/core/scenario/parse-values/table-column-names.ts";
import { findingKinds } from "../src/real-ensembles/diagnose/model/finding-kinds.ts";
import { argumentsOf, runIn } from "./cli/fake-io.ts";
import { renderFindingsPage } from "./real-ensembles/diagnose/support/findings-page.ts";
import { slowTest } from "./support/tiers.ts";

// Checks the documentation against the program. In a ```console block, a line that starts with "$ " is a command, and
// the lines below it are its output. Any block that starts with a file name in a comment is saved as that file first.
// `npm run golden` or UPDATE_DOCS=1 rewrites the outputs.

const isUpdating = process.env["npm_lifecycle_event"] === "golden" || Boolean(process.env["UPDATE_DOCS"]);
const root = join(import.meta.dirname, "..");
const documents = [
  "README.md",
  "README.zh-CN.md",
  "CONTRIBUTING.md",
  "CHANGELOG.md",
  "test/README.md",
  "test/suites/real/procedures/README.md",
  "fixtures/README.md",
  "test/suites/recordings/README.md",
  ...readdirSync(join(root, "docs")).flatMap((name) => (name.endsWith(".md") ? [`docs/${name}`] : [])),
];
/** A new user copies commands from these pages, so all their commands are run, even those without a sample output. */
const firstPages = ["README.md", "README.zh-CN.md", "docs/guide.md", "docs/guide.zh-CN.md"];
const block = /^```(\w+)\n([\s\S]*?)^```$/gm;

/** The working directory of the current page. Like a fresh clone, it has the fixtures but no files from other pages. */
let folder = "";

describe.each(documents)("%s", (name) => {
  const file = join(root, name);
  const text = readFileSync(file, "utf8");
  const prose = text.replace(block, "");

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "zk-elect-docs-"));
    mkdirSync(join(folder, "bin"));
    mkdirSync(join(folder, "node_modules"));
    symlinkSync(join(root, "bin/zk-elect.cjs"), join(folder, "bin/zk-elect"));
    symlinkSync(root, join(folder, "node_modules/zk-elect"));
    symlinkSync(join(root, "fixtures"), join(folder, "fixtures"));
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  test("shows what the program prints", async () => {
    let actual = "";
    let end = 0;
    for (const { 0: whole, 1: language, 2: body = "", index } of text.matchAll(block)) {
      const [, fileName] = /^(?:#|\/\/) ([\w.-]+)\n/.exec(body) ?? [];
      if (fileName) writeFileSync(join(folder, fileName), body);
      actual += text.slice(end, index) + (language === "console" ? await renderConsoleBlock(body) : whole);
      end = index + whole.length;
    }
    actual += text.slice(end);
    if (isUpdating) writeFileSync(file, actual);
    else expect(text).toBe(actual);
  });

  test("cuts no sample inside a sentence", () => {
    const cutSamples = text.matchAll(/^\$ .*\| head -n \d+\n((?:(?!\$ |```|\{).*\n)+)/gm);
    for (const [, output] of cutSamples) expect(output).toMatch(/[.。]\n$/);
  });

  if (firstPages.includes(name)) {
    slowTest.each(commandsWithoutOutput(text))("`%s` works in a fresh clone", (command) => {
      const output = runShell(`{ ${command}; } 2>&1 >/dev/null </dev/null; echo "exit code $?"`, "");
      // The pages run `diagnose` on a broken ensemble, and `check` finds violations. Both exit with 1.
      expect(output).toMatch(/^zk-elect (diagnose|check)/.test(command) ? /exit code 1\n$/ : /exit code 0\n$/);
    });
  }

  test("links to files and headings that exist", () => {
    for (const [link, path, anchor] of prose.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)/g)) {
      const target = path ? join(dirname(file), path) : file;
      expect(existsSync(target), link).toBe(true);
      if (anchor) expect(anchorsOf(readFileSync(target, "utf8")), link).toContain(anchor);
    }
  });

  // The findings page is generated from the rules.
  if (name !== "docs/findings.md") {
    test("has no table cell of more than 25 words", () => {
      const cells = prose.split("\n").flatMap((line) => (/^ *\|/.test(line) ? line.split(/(?<!\\)\|/) : []));
      // A code span counts as one word.
      const countWords = (cell: string) => cell.replace(/`[^`]*`/g, "code").match(/\S+/g)?.length ?? 0;
      expect(cells.filter((cell) => countWords(cell) > 25)).toEqual([]);
    });
  }
});

test("docs/commands.md has each command, and each option of its --help exactly once", async () => {
  const page = readFileSync(join(root, "docs/commands.md"), "utf8");
  const help = async (...command: string[]) => (await runIn(root, [...command, "--help"])).out;
  const optionsIn = (text: string) => Array.from(text.matchAll(/^ {2}(?:-\w, )?(--[\w-]+)/gm), ([, option]) => option);
  const mainHelp = await help();
  const commands = Array.from(mainHelp.matchAll(/^ {2}(\w+) {2}/gm), ([, command = ""]) => command);
  expect(commands).toContain("simulate");

  // A table follows a line such as "Options of `table` and `trace`:". The table without one has the common options.
  const tables = Array.from(
    page.matchAll(/^(?:Options of (.*):\n\n)?\| Option \|.*\n((?:\|.*\n)+)/gm),
    ([, owners, rows = ""]) => ({
      owners,
      options: Array.from(rows.matchAll(/^\| (?:`-\w`, )?`(--[\w-]+)/gm), ([, option]) => option),
    }),
  );
  const common = tables.flatMap(({ owners, options }) => (owners ? [] : options));
  const commonInHelp = new Set(optionsIn(mainHelp));
  for (const command of commands) {
    expect(page).toMatch(new RegExp(`^## .*\\b${command}\\b`, "m"));
    const inHelp = optionsIn(await help(command));
    const documented = tables.flatMap(({ owners, options }) => (owners?.includes(`\`${command}\``) ? options : []));
    expect(documented.sort(), command).toEqual(inHelp.filter((option) => !common.includes(option)).sort());
    for (const option of inHelp) if (common.includes(option)) commonInHelp.add(option);
  }
  expect(common.sort()).toEqual([...commonInHelp].sort());
});

test("docs/findings.md is generated from the rules, and has one row for each kind", () => {
  const [file, page] = [join(root, "docs/findings.md"), renderFindingsPage()];
  if (isUpdating) writeFileSync(file, page);
  expect(readFileSync(file, "utf8")).toBe(page);
  const rows = page.matchAll(/^\| `([\w-]+)`/gm);
  expect(Array.from(rows, ([, kind]) => kind).sort()).toEqual(findingKinds.toSorted());
});

test("docs/input-formats.md lists only names that the program reads", () => {
  const page = readFileSync(join(root, "docs/input-formats.md"), "utf8");
  const namesUnder = (heading: string) => {
    const [, rows = ""] = new RegExp(`^\\| ${heading} \\| Also \\|\\n.*\\n((?:\\|.*\\n)+)`, "m").exec(page) ?? [];
    expect(rows).not.toBe("");
    return rows.split("\n").map((row) => Array.from(row.matchAll(/`([^`]+)`/g), ([, name = ""]) => name));
  };
  for (const [column, ...others] of namesUnder("Name")) {
    for (const name of others) expect(matchColumnName(name)?.column, name).toBe(column);
  }
  for (const [field, ...others] of namesUnder("Field")) {
    const value = field === "title" ? "text" : [1];
    for (const name of others) expect(translateTopLevelName(name, value), name).toBe(field);
  }
});

async function renderConsoleBlock(body: string): Promise<string> {
  let shown = "```console\n";
  for (const line of body.split("\n").filter((line) => line.startsWith("$ "))) shown += await run(line);
  return `${shown}\`\`\``;
}

/** Runs a command line. For speed, leading zk-elect commands run in this process, and a shell runs the rest. */
async function run(line: string): Promise<string> {
  const command = line.slice("$ ".length);
  const showsMoreThanOutput = /2>|\$/.test(command);
  const stages = showsMoreThanOutput ? [command] : command.split(" | ");
  let ran = { code: 0, out: "", err: "" };
  while (!showsMoreThanOutput && stages[0]?.startsWith("zk-elect ")) {
    ran = await runIn(folder, argumentsOf(String(stages.shift())), ran.out);
  }
  if (stages.length === 0) expect(ran.code, ran.err).toBe(0);
  const output = stages.length === 0 ? ran.out : runShell(stages.join(" | "), ran.out);
  return `${line}\n${output.replaceAll("\r\n", "\n")}`;
}

function runShell(command: string, input: string): string {
  const env = {
    ...process.env,
    PATH: `${join(folder, "bin")}:${process.env["PATH"]}`,
    LC_ALL: "C.UTF-8",
    XDG_STATE_HOME: folder,
    FORCE_COLOR: undefined,
  };
  return execFileSync("bash", ["-c", command], {
    cwd: folder,
    env,
    input,
    encoding: "utf8",
    stdio: ["pipe", "pipe", "ignore"],
  });
}

/** Returns the zk-elect commands in a page's `sh` blocks and code spans. test/build and test/suites/package cover the npm commands. */
function commandsWithoutOutput(text: string): string[] {
  const lines = [...text.matchAll(block)].flatMap(([, language, body = ""]) =>
    language === "sh" ? body.trim().split("\n") : [],
  );
  const spans = Array.from(text.replace(block, "").matchAll(/`(zk-elect [^`]+)`/g), ([, command = ""]) => command);
  return [...lines, ...spans].filter((line) => !line.startsWith("npm ")).map((line) => line.replace(/ +#.*/, ""));
}

/** Returns the anchors that GitHub gives to the headings of a page. */
function anchorsOf(text: string): string[] {
  return Array.from(text.replace(block, "").matchAll(/^#+ (.*)/gm), ([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}
