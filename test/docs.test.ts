import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findingKinds } from "../src/diagnose/model/kinds.ts";
import { argumentsOf, runIn } from "./cli/fake-io.ts";
import { renderFindingsPage } from "./diagnose/support/findings-page.ts";

// Every sample in the documents is what the program prints: a block of ```console has commands, each behind "$ ",
// and below each its output. Other blocks whose first line is a comment with a file name are that file.
// UPDATE_DOCS=1 (npm run golden) puts the outputs in.

const root = join(import.meta.dirname, "..");
const documents = [
  "README.md",
  "README.zh-CN.md",
  ...readdirSync(join(root, "docs")).flatMap((name) => (name.endsWith(".md") ? [`docs/${name}`] : [])),
];
const block = /^```(\w+)\n([\s\S]*?)^```$/gm;

let folder = "";

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "zk-elect-docs-"));
  mkdirSync(join(folder, "bin"));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(join(root, "bin/zk-elect.cjs"), join(folder, "bin/zk-elect"));
  symlinkSync(root, join(folder, "node_modules/zk-elect"));
  symlinkSync(join(root, "fixtures"), join(folder, "fixtures"));
});

afterAll(() => rmSync(folder, { recursive: true }));

describe.each(documents)("%s", (name) => {
  const file = join(root, name);
  const text = readFileSync(file, "utf8");

  test("shows what the program prints", async () => {
    let actual = "";
    let end = 0;
    for (const { 0: whole, 1: language, 2: body = "", index } of text.matchAll(block)) {
      const [, fileName] = /^(?:#|\/\/) ([\w.-]+)\n/.exec(body) ?? [];
      if (fileName) writeFileSync(join(folder, fileName), body);
      actual += text.slice(end, index) + (language === "console" ? await sample(body) : whole);
      end = index + whole.length;
    }
    actual += text.slice(end);
    if (process.env["UPDATE_DOCS"]) writeFileSync(file, actual);
    else expect(text).toBe(actual);
  });

  test("links to files that exist", () => {
    const targets = [...text.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, target]) => String(target));
    for (const target of targets) expect(() => readdirOrFile(join(dirname(file), target)), target).not.toThrow();
  });
});

test("docs/findings.md is generated from the rules, and has one row for each kind", () => {
  const [file, page] = [join(root, "docs/findings.md"), renderFindingsPage()];
  if (process.env["UPDATE_DOCS"]) writeFileSync(file, page);
  expect(readFileSync(file, "utf8")).toBe(page);
  // A rule only gets a row if its file is named after its kind.
  const rows = page.slice(0, page.indexOf("## Causes")).matchAll(/^\| `([\w-]+)` \|/gm);
  expect(Array.from(rows, ([, kind]) => kind).sort()).toEqual(findingKinds.toSorted());
});

async function sample(body: string): Promise<string> {
  let shown = "```console\n";
  for (const line of body.split("\n").filter((line) => line.startsWith("$ "))) shown += await run(line);
  return `${shown}\`\`\``;
}

/** Runs this program's own commands here, and starts a shell only for what follows them or needs one. */
async function run(line: string): Promise<string> {
  const command = line.slice("$ ".length);
  const showsMoreThanOutput = /2>|\$/.test(command);
  const stages = showsMoreThanOutput ? [command] : command.split(" | ");
  let ran = { code: 0, out: "", err: "" };
  while (!showsMoreThanOutput && stages[0]?.startsWith("zk-elect ")) {
    ran = await runIn(folder, argumentsOf(String(stages.shift())), ran.out);
  }
  if (stages.length === 0) expect(ran.code, ran.err).toBe(0);
  const output = stages.length === 0 ? ran.out : shell(stages.join(" | "), ran.out);
  return `${line}\n${output.replaceAll("\r\n", "\n")}`;
}

function shell(command: string, input: string): string {
  const env = {
    ...process.env,
    PATH: `${join(folder, "bin")}:${process.env["PATH"]}`,
    LC_ALL: "C.UTF-8",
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

function readdirOrFile(path: string): unknown {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EISDIR") return readdirSync(path);
    throw error;
  }
}
