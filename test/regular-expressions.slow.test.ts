/** One expression that backtracks exponentially is enough to hang the program on a typo. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { analyse, type Literal } from "scslre";
import * as ts from "typescript/ast";
import { API } from "typescript/sync";
import { afterAll, expect, test, vi } from "vitest";
import { listFiles } from "./support/list-files.ts";

// A test file that mocks gets its own modules, so their constants are built while `RegExp` is watched.
vi.mock("open", () => ({}));

const root = join(import.meta.dirname, "..");
const sources = listFiles(join(root, "src"))
  .filter((file) => /(?<!\.d)\.(?:tsx?|[cm]js)$/.test(file))
  .map((file) => ({ file: relative(root, file), text: readFileSync(file, "utf8") }));

interface Expression extends Literal {
  /** As in `src/core/zxid.ts:12`. */
  readonly place: string;
}

function isExponential({ source, flags }: Literal): boolean {
  const { reports } = analyse({ source, flags }, { reportTypes: { Move: false } });
  return reports.some(({ exponential }) => exponential);
}

function listExponential(expressions: readonly Expression[]): string[] {
  return expressions.filter(isExponential).map(({ place, source }) => `${place}: /${source}/`);
}

const literals: Expression[] = [];
/** The calls of `new RegExp`, with their first argument. */
const builders: { file: string; place: string; pattern: ts.Expression | undefined }[] = [];
const compiler = new API();
afterAll(() => compiler.close());
for (const { file, text } of sources) {
  const tree = compiler.createSourceFile(join(root, file), text).sourceFile;
  const placeOf = (node: ts.Node) => `${file}:${tree.getLineAndCharacterOfPosition(node.getStart(tree)).line + 1}`;
  const visit = (node: ts.Node): void => {
    if (ts.isRegularExpressionLiteral(node)) {
      const end = node.text.lastIndexOf("/");
      literals.push({ place: placeOf(node), source: node.text.slice(1, end), flags: node.text.slice(end + 1) });
    }
    if (ts.isNewExpression(node) && node.expression.getText(tree) === "RegExp" && !file.startsWith("src/build/"))
      builders.push({ file, place: placeOf(node), pattern: node.arguments?.[0] });
    node.forEachChild(visit);
  };
  visit(tree);
}

test.each([
  String.raw`"(?:(?:[^"\\\p{Cc}]|[\x7f-\x9f])+|\\["\\/bfnrt])*"`,
  String.raw`^\{(?:"[^"]*"\s*:\s*(?:"[^"]*"|[^"\{\}\[\],]*)\s*,\s*)*"type"`,
  String.raw`^name:\n(?: .*\n|\s*\n)*? +servers`,
])("the analyser finds that /%s/ is exponential", (source) => {
  expect(isExponential({ source, flags: "u" })).toBe(true);
});

test("no regular expression in the source takes exponential time", () => {
  expect(literals.length).toBeGreaterThan(1000);
  expect(listExponential(literals)).toEqual([]);
});

const markup = ["EVENTS\t1\t", "> 10:00:00 \\[main\\] [0m {code} “a”  b<br>"].join("\n");
const quotedLog = `2024-05-01 10:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING\n${markup}\n`;

/** These reach the functions of the readers that build an expression. */
const commands: readonly (readonly [line: string, stdin?: string])[] = [
  ["simulate --zxid 9,8,8"],
  ["simulate", 'sid,zxid,notes\n1,8,"a, b"\n2,9,\n'],
  ["simulate", "S1 (1, 8), S2 (2, 9), S3 (3, 7). S2 is the leader and crashes."],
  ["simulate", "A (1, 8), B (2, 9)"],
  ["simulate", "Leader crash\nsid,zxid,role\n1,8,\n2,9,leader\n"],
  ["simulate", `servers: 3\nsteps:\n${"  - write: 1\n".repeat(20_000)}`],
  ["simulate logs/leader-crash/zoo-1.cfg"],
  ["explain logs/leader-crash/*.log"],
  ["diagnose logs/leader-crash"],
  ["diagnose -", quotedLog],
];

/** Loads each module that builds an expression, and runs the `commands`. */
async function recordBuiltExpressions(): Promise<Expression[]> {
  const built = new Map<string, Expression>();
  const watched = new Proxy(RegExp, {
    construct(target, args: [string, string]) {
      const expression = new target(...args);
      const { source, flags } = expression;
      const caller = new Error().stack?.split("\n")[2]?.split(root)[1] ?? "";
      const [, place] = /^\/(src\/[^:]+:\d+)/.exec(caller) ?? [];
      if (place) built.set(`${place} ${source}`, { place, source, flags });
      return expression;
    },
  });
  vi.stubGlobal("RegExp", watched);
  try {
    for (const { file } of builders) await import(join(root, file));
    const { runIn } = await import("./cli/fake-io.ts");
    const fixtures = join(root, "fixtures");
    for (const [line, stdin] of commands) await runIn(fixtures, line.split(" "), stdin);
    await runIn(fixtures, ["table"], (await runIn(fixtures, ["simulate", "--servers", "60", "--json"])).out);
  } finally {
    vi.unstubAllGlobals();
  }
  return [...built.values()];
}

test("no regular expression that is built at run time takes exponential time", async () => {
  const built = await recordBuiltExpressions();
  const unchecked: string[] = [];
  for (const { place, pattern } of builders) {
    // A name stands for a literal that gets other flags, or for a line of a log that `lab` wrote.
    if (!pattern || ts.isIdentifier(pattern) || built.some((one) => one.place === place)) continue;
    if (!ts.isTemplateExpression(pattern)) unchecked.push(place);
    else {
      // Such a template inserts a word, such as a host name.
      const parts = [pattern.head.text, ...pattern.templateSpans.map(({ literal }) => literal.text)];
      built.push({ place, source: parts.join("word"), flags: "" });
    }
  }
  expect(unchecked, "add a command that reaches these places").toEqual([]);
  expect(listExponential(built)).toEqual([]);
});
