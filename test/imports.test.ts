/**
 * Which folder of src/ may import which. Types count, and so do packages; `node:` is the linter's affair. A file belongs
 * to the longest name here that its path begins with, and what belongs to none fails.
 */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import { expect, test } from "vitest";

/** What every other folder may import. */
const ground = ["problems", "text", "zxid.ts", "encoding.ts", "copied.ts", "json-depth.ts"];

/** `*` is a protocol: within `protocols/` the same one, elsewhere any. */
const table: Record<string, string> = {
  "zxid.ts": "",
  "encoding.ts": "",
  "copied.ts": "",
  "json-depth.ts": "",
  text: "",
  problems: "zxid.ts text",
  trace: "valibot @valibot/to-json-schema",
  logs: "trace",
  archives: "render",
  compare: "trace",
  scenario: "trace valibot @valibot/to-json-schema yaml virtual:builtin-scenarios",
  diagnose: "logs scenario trace",
  locales: "trace logs compare scenario diagnose",
  render: "trace locales compare diagnose logs chalk cli-table3 fast-string-width",
  simulation: "scenario trace protocols/protocol.ts",

  // A protocol: its rules, what descriptions and traces say of it, its facts, its words and pictures, and all together.
  "protocols/protocol.ts": "",
  "protocols/loaded.ts": "protocols/protocol.ts protocols/presenter.ts trace",
  "protocols/presenter.ts": "trace locales render compare valibot",
  "protocols/board": "protocols/presenter.ts trace locales render",
  "protocols/*/rules": "protocols/protocol.ts protocols/znodes/rules",
  "protocols/*/formats": "protocols/*/rules protocols/znodes/formats scenario trace valibot",
  "protocols/*/explain": `protocols/*/rules protocols/*/formats protocols/znodes/explain protocols/presenter.ts
    compare trace valibot`,
  "protocols/*/presenter": `protocols/*/rules protocols/*/explain protocols/znodes/explain protocols/znodes/presenter
    protocols/presenter.ts protocols/board locales render trace`,
  "protocols/*/index.ts": `protocols/*/rules protocols/*/formats protocols/*/explain protocols/*/presenter
    protocols/presenter.ts protocols/loaded.ts`,

  // What the program asks of a protocol, and how those answer whose servers are actors.
  "protocols/system.ts": "compare locales render scenario trace",
  "protocols/check-step.ts": "trace",
  "protocols/actors": `protocols/system.ts protocols/check-step.ts protocols/loaded.ts protocols/presenter.ts
    simulation scenario compare render locales trace`,

  // ZooKeeper's has an engine of its own, and reads logs.
  "protocols/zookeeper/election": "",
  "protocols/zookeeper/zab": "protocols/zookeeper/election",
  "protocols/zookeeper/simulation": "protocols/zookeeper/election protocols/zookeeper/zab simulation scenario trace",
  "protocols/zookeeper/replay": "protocols/zookeeper/election protocols/zookeeper/simulation logs trace",
  "protocols/zookeeper/story": "trace",
  "protocols/zookeeper/explain": "protocols/zookeeper/story trace",
  "protocols/zookeeper/what-if": "protocols/zookeeper/explain scenario trace",
  "protocols/zookeeper/quiz": "protocols/zookeeper/explain trace",
  "protocols/zookeeper/presenter": `protocols/zookeeper/story protocols/zookeeper/explain protocols/zookeeper/what-if
    protocols/zookeeper/quiz protocols/zookeeper/replay protocols/presenter.ts trace scenario locales render compare`,
  "protocols/zookeeper/system": `protocols/zookeeper/presenter protocols/zookeeper/explain protocols/zookeeper/what-if
    protocols/zookeeper/story protocols/zookeeper/simulation protocols/system.ts protocols/check-step.ts simulation
    scenario compare render locales trace`,
  "protocols/zookeeper/index.ts":
    "protocols/system.ts protocols/zookeeper/system protocols/zookeeper/simulation locales",

  // What the faces share, and the faces.
  app: `protocols/*/index.ts protocols/*/formats protocols/loaded.ts protocols/system.ts protocols/actors
    protocols/zookeeper/index.ts protocols/zookeeper/presenter protocols/zookeeper/quiz protocols/zookeeper/replay
    simulation diagnose scenario compare render locales logs trace chalk virtual:page`,
  // Types alone: what events of a run a program can tell apart.
  "app/run-event.ts": "protocols/*/rules trace",
  library: "app app/run-event.ts archives protocols/zookeeper/simulation simulation scenario render locales logs trace",
  "index.ts": "app app/run-event.ts library protocols/zookeeper/explain simulation scenario locales trace",
  cli: `app archives simulation diagnose scenario compare render locales logs trace ../package.json chalk commander
    cli/documents.ts virtual:document-schemas`,
  // Types alone, of everything that is printed.
  "cli/documents.ts": `cli app protocols/actors protocols/presenter.ts protocols/*/explain protocols/zookeeper/presenter protocols/zookeeper/system
    render`,
  page: "locales protocols/zookeeper/presenter protocols/zookeeper/simulation render simulation scenario trace preact preact/hooks",
  build: "esbuild opencc-js/cn2t typescript yaml ../bin/load.cjs",
};

const statement = /^(?:import|export)\b(?:[^"'`;=()]*\bfrom)?\s*"([^"]+)"|\bimport\(\s*"([^"]+)"/gm;

/** What a file imports: paths in src/, and packages. */
function importsOf(file: string, text: string): string[] {
  const named = [...text.matchAll(statement)].map(([, declared, loaded = ""]) => declared ?? loaded);
  const wanted = named.filter((name) => !name.startsWith("node:"));
  return wanted.map((name) => (name.startsWith(".") ? normalize(join(dirname(file), name)) : name));
}

const protocolOf = (path: string) => /^protocols\/([^/]+)\//.exec(path)?.[1] ?? "";

/** The line of the table for a path; undefined when it has none. */
function lineOf(path: string): string | undefined {
  const parts = path.split("/");
  const folders = parts.map((_, index) => parts.slice(0, parts.length - index).join("/"));
  return folders
    .flatMap((folder) => [folder, folder.replace(/^protocols\/[^/.]+/, "protocols/*")])
    .find((name) => Object.hasOwn(table, name));
}

function mayImport(from: string, to: string): boolean {
  const [line, target = to] = [lineOf(from), lineOf(to)];
  if (line === undefined) return false;
  const isSame = protocolOf(from) === protocolOf(to);
  if (line === target && isSame) return true;
  const allowed = [...(table[line] ?? "").split(/\s+/), ...(ground.includes(line) ? [] : ground)];
  if (allowed.includes(target.replace("*", protocolOf(to)))) return true;
  return allowed.includes(target) && (isSame || protocolOf(from) === "");
}

const root = join(import.meta.dirname, "../src");
const files = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) => /\.[mc]?[jt]sx?$/.test(file));
const forbidden = files.flatMap((file) =>
  importsOf(file, readFileSync(join(root, file), "utf8"))
    .filter((to) => !mayImport(file, to))
    .map((to) => ({ file, to })),
);

test("every folder is in the table, and imports what that allows", () => {
  expect(files.filter((file) => lineOf(file) === undefined)).toEqual([]);
  expect(forbidden.map(({ file, to }) => `${file} imports ${to}`)).toEqual([]);
});

test("a language imports only types of other folders", () => {
  const values = files
    .filter((file) => file.startsWith("locales/"))
    .flatMap((file) => importsOf(file, readFileSync(join(root, file), "utf8").replace(/^(?:im|ex)port type\b/gm, "")));
  expect(values.filter((to) => !to.startsWith("locales/"))).toEqual([]);
});

/** The way round a circle, the first name again at its end; empty where there is none. */
function circleIn(imports: ReadonlyMap<string, ReadonlySet<string>>): string[] {
  const cleared = new Set<string>();
  const follow = (name: string, path: readonly string[]): string[] => {
    if (path.includes(name)) return [...path.slice(path.indexOf(name)), name];
    if (cleared.has(name)) return [];
    for (const next of imports.get(name) ?? []) {
      const circle = follow(next, [...path, name]);
      if (circle.length > 0) return circle;
    }
    cleared.add(name);
    return [];
  };
  return [...imports.keys()].map((name) => follow(name, [])).find((circle) => circle.length > 0) ?? [];
}

/** Who imports whom, when every file is taken for what `nameOf` says, which may be the same for many. */
function importsBy(nameOf: (file: string) => string): Map<string, Set<string>> {
  const imports = new Map(files.map((file) => [nameOf(file), new Set<string>()]));
  for (const file of files) {
    for (const to of importsOf(file, readFileSync(join(root, file), "utf8"))) {
      if (files.includes(to) && nameOf(to) !== nameOf(file)) imports.get(nameOf(file))?.add(nameOf(to));
    }
  }
  return imports;
}

test("no files import each other in a circle", () => {
  expect(circleIn(importsBy((file) => file))).toEqual([]);
});

test("no folders do, a folder and one within it neither", () => {
  // What lies in src/ itself stands for itself, as in the table.
  expect(circleIn(importsBy((file) => (file.includes("/") ? dirname(file) : file)))).toEqual([]);
});

test("a circle is found wherever it begins", () => {
  const imports = new Map([
    ["a", new Set(["b", "c"])],
    ["b", new Set(["c"])],
    ["c", new Set(["d"])],
    ["d", new Set(["b"])],
  ]);
  expect(circleIn(imports)).toEqual(["b", "c", "d", "b"]);
  imports.set("d", new Set());
  expect(circleIn(imports)).toEqual([]);
});

test("no line of the table stands for nothing", () => {
  const lines = new Set(files.map(lineOf));
  expect(Object.keys(table).filter((line) => !lines.has(line))).toEqual([]);
});

test("the table forbids what it does not name", () => {
  const rules = "protocols/raft/rules/log.ts";
  expect(mayImport(rules, "compare/row.ts")).toBe(false);
  expect(mayImport(rules, "protocols/raft/explain/facts.ts")).toBe(false);
  expect(mayImport(rules, "protocols/elasticsearch/rules/state.ts")).toBe(false);
  expect(mayImport(rules, "valibot")).toBe(false);
  expect(mayImport(rules, "protocols/raft/rules/step.ts")).toBe(true);
  expect(mayImport("zxid.ts", "problems/fault.ts")).toBe(false);
  expect(mayImport("elsewhere/new.ts", "zxid.ts")).toBe(false);
  expect(mayImport("trace/read.ts", "elsewhere/new.ts")).toBe(false);
});

test("every way to import is seen", () => {
  const text = `import "./a.ts";
import type { A } from "../b.ts";
import {
  type C,
  d as e,
} from "./sub/c.ts";
import * as v from "valibot";
export * from "./d.ts";
export type { F } from "./e.ts";
export const name = "./no.ts";
type Late = typeof import("./f.ts");
const late = async () => (await import("./g.ts")).late;
import { join } from "node:path";
`;
  const expected = ["x/a.ts", "b.ts", "x/sub/c.ts", "valibot", "x/d.ts", "x/e.ts", "x/f.ts", "x/g.ts"];
  expect(importsOf("x/file.ts", text)).toEqual(expected);
});
