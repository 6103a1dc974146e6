/** Interprets a little shell syntax without running anything: words, variables, and `for` loops over a list. */

/** Further items of a `for` list are ignored. */
export const maxLoopItems = 100;

const assignment = /^\s*(?:export +|local +|readonly +)?(\w+)=(?:"([^"$`]*)"|'([^']*)'|([^\s"'$`;]+))\s*(?:#.*)?$/;
const loop = /\bfor (\w+) in ([^;]+?) *(?:; *do\b.*)?$/;

/** Returns the command on lines `from` to `to` with its variables expanded, once per iteration of a loop around it. */
export function unrollLoop(lines: readonly string[], from: number, to: number): string[][] {
  const commandLines = lines.slice(from, to + 1);
  if (!commandLines.some((line) => line.includes("$"))) return [commandLines];
  const above = lines.slice(0, from);
  const assignments = above.flatMap((line): [string, string][] => {
    const [, name, ...values] = assignment.exec(line) ?? [];
    return name === undefined ? [] : [[name, values.find((value) => value !== undefined) ?? ""]];
  });
  const lastDoneIndex = above.findLastIndex((line) => /^\s*done\b|; *done\b/.test(line));
  const loopMatches = [...above.slice(lastDoneIndex + 1), commandLines[0] ?? ""].map((line) => loop.exec(line));
  const [, name, list = ""] = loopMatches.findLast((found) => found !== null) ?? [];
  const loopValues = name === undefined ? [] : expandLoopItems(list.trim()).map((item) => [name, item] as const);
  const iterations = loopValues.length === 0 ? [assignments] : loopValues.map((value) => [...assignments, value]);
  return iterations.map((values) => commandLines.map((line) => expandLine(line.replace(/; *done\b.*$/, ""), values)));
}

function expandLine(line: string, values: readonly (readonly [string, string])[]): string {
  const known = new Map(values);
  const expanded = expandVariables(line, known);
  return expanded.replace(
    /\$\(\( *(\w+) *([+-]) *(\w+) *\)\)/g,
    (written, one: string, sign: string, other: string) => {
      const [left, right] = [one, other].map((word) => Number(known.get(word) ?? word));
      const sum = (left ?? 0) + (sign === "+" ? 1 : -1) * (right ?? 0);
      return Number.isInteger(sum) ? String(sum) : written;
    },
  );
}

/** Expands `1 2 3`, `zk{1..3}`, `zk{1,2}` or `$(seq 0 4)`. Empty for any other syntax. */
export function expandLoopItems(written: string): string[] {
  return listLoopItems(written).slice(0, maxLoopItems);
}

/** Returns the numbers (from 1) of the lines with a loop that `expandLoopItems` cuts short. */
export function findLongLoops(lines: readonly string[]): number[] {
  return lines.flatMap((line, at) => {
    const [, , list] = (line.includes("for ") && loop.exec(line)) || [];
    return list !== undefined && listLoopItems(list.trim()).length > maxLoopItems ? [at + 1] : [];
  });
}

function listLoopItems(written: string): string[] {
  const [, from = "1", to] = /^[`$(\s]*seq (?:(\d+) )?(\d+)[`)\s]*$/.exec(written) ?? [];
  const items =
    to === undefined ? written.split(/\s+/).flatMap(expandBraces) : range(Number(from), Number(to)).map(String);
  return items.every((item) => /^[\w.-]+$/.test(item)) ? items : [];
}

function expandBraces(word: string): string[] {
  const [, before = "", first, last, items, after = ""] =
    /^([^{}]*)\{(?:(\d{1,3})\.\.(\d{1,3})|([\w.,-]+))\}([^{}]*)$/.exec(word) ?? [];
  if (items !== undefined) return items.split(",").map((item) => before + item + after);
  if (last === undefined) return [word];
  return range(Number(first), Number(last)).map((number) => `${before}${number}${after}`);
}

/** Stops one item past the limit, which shows that the limit was passed. */
function range(from: number, to: number): number[] {
  return Array.from({ length: Math.min(Math.max(to - from + 1, 0), maxLoopItems + 1) }, (_, at) => from + at);
}

/** Removes quotes. Backslash escapes are not supported. */
export function splitShellWords(line: string): string[] {
  const words = line.replace(/\\\s*$/, "").match(/(?:[^\s"']|"[^"]*"|'[^']*')+/g) ?? [];
  return words.map((word) => word.replace(/["']/g, ""));
}

function expandVariables(text: string, values: ReadonlyMap<string, string>): string {
  return text.replace(
    /\$(?:\{(\w+)\}|(\w+))/g,
    (written, braced?: string, bare?: string) => values.get(braced ?? bare ?? "") ?? written,
  );
}
