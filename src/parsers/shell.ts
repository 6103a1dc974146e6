/** What lines of a shell script stand for, as far as it says so itself: its variables, and loops over a list. */

/** More servers no ensemble has. */
const mostItems = 100;

const assignment = /^\s*(?:export +|local +|readonly +)?(\w+)=(?:"([^"$`]*)"|'([^']*)'|([^\s"'$`;]+))\s*(?:#.*)?$/;
const loop = /\bfor (\w+) in ([^;]+?) *(?:; *do\b.*)?$/;

/** These lines, for each turn of the loop that they are in, with what is set above them. */
export function unrollLoop(lines: readonly string[], from: number, to: number): string[][] {
  const own = lines.slice(from, to + 1);
  if (!own.some((line) => line.includes("$"))) return [own];
  const above = lines.slice(0, from);
  const set = above.flatMap((line): [string, string][] => {
    const [, name, ...values] = assignment.exec(line) ?? [];
    return name === undefined ? [] : [[name, values.find((value) => value !== undefined) ?? ""]];
  });
  const ended = above.findLastIndex((line) => /^\s*done\b|; *done\b/.test(line));
  const around = [...above.slice(ended + 1), own[0] ?? ""].map((line) => loop.exec(line));
  const [, name = "", list = ""] = around.findLast((found) => found !== null) ?? [];
  const items = name === "" ? [] : expandLoopItems(list.trim());
  const turns = items.length === 0 ? [set] : items.map((item) => [...set, [name, item] as [string, string]]);
  return turns.map((values) => own.map((line) => filled(line.replace(/; *done\b.*$/, ""), values)));
}

function filled(line: string, values: readonly (readonly [string, string])[]): string {
  // What is set last counts.
  const known = new Map(values);
  const named = line.replace(/\$(?:\{(\w+)\}|(\w+))/g, (written, inner?: string, name?: string) => {
    return known.get(inner ?? name ?? "") ?? written;
  });
  return named.replace(/\$\(\( *(\w+) *([+-]) *(\w+) *\)\)/g, (written, one: string, sign: string, other: string) => {
    const [left, right] = [one, other].map((word) => Number(known.get(word) ?? word));
    const sum = (left ?? 0) + (sign === "+" ? 1 : -1) * (right ?? 0);
    return Number.isInteger(sum) ? String(sum) : written;
  });
}

/** `1 2 3`, `zk1 zk2`, `{1..5}`, `zk{1..3}`, `zk{1,2}`, `$(seq 0 4)`; nothing where only the shell knows them. */
export function expandLoopItems(written: string): string[] {
  const [, from = "1", to] = /^[`$(\s]*seq (?:(\d+) )?(\d+)[`)\s]*$/.exec(written) ?? [];
  const items = to === undefined ? written.split(/\s+/).flatMap(expanded) : range(Number(from), Number(to)).map(String);
  return items.every((item) => /^[\w.-]+$/.test(item)) ? items.slice(0, mostItems) : [];
}

function expanded(word: string): string[] {
  const [, before = "", first = "", last = "", items = "", after = ""] =
    /^([^{}]*)\{(?:(\d{1,3})\.\.(\d{1,3})|([\w.,-]+))\}([^{}]*)$/.exec(word) ?? [];
  if (items !== "") return items.split(",").map((item) => before + item + after);
  if (last === "") return [word];
  return range(Number(first), Number(last)).map((number) => `${before}${number}${after}`);
}

function range(from: number, to: number): number[] {
  return Array.from({ length: Math.min(Math.max(to - from + 1, 0), mostItems) }, (_, at) => from + at);
}
