/** Parses a shell loop and its output, such as `for h in zk1 zk2; do ssh $h zkServer.sh status; done`. */

import { expandLoopItems } from "../../../../core/formats/shell-loops.ts";
import { parsePromptCommand } from "../../../../core/text/detect-shell-prompt.ts";
import { commandTarget } from "./document.ts";

const loop = /\bfor (\w+) in ([^;]+?) *; *do\b(.*)$/;

export interface ShellLoop {
  /** `commands` have the item in place of the loop's variable. */
  readonly iterations: readonly { readonly item: string; readonly commands: string }[];
  /** Line indexes. Undefined unless each iteration starts by printing a heading, as with `echo $h`. */
  readonly outputByIteration: readonly { readonly heading: number; readonly below: readonly number[] }[] | undefined;
  readonly outputLines: readonly number[];
}

/** Undefined if there is no loop, or if only a shell could determine its items. */
export function parseShellLoop(lines: readonly string[], at: number): ShellLoop | undefined {
  const line = lines[at] ?? "";
  const [, name, list = "", body = ""] = (line.includes("for ") && loop.exec(line)) || [];
  if (name === undefined) return undefined;
  const items = expandLoopItems(list.trim());
  if (items.length === 0) return undefined;
  const variable = new RegExp(`\\$(?:\\{${name}\\}|${name}\\b)`, "g");
  const iterations = items.map((item) => ({ item, commands: body.replace(variable, () => item) }));
  const end = lines.findIndex((one, next) => next > at && parsePromptCommand(one) !== undefined);
  const outputLines = [...lines.keys()].slice(at + 1, end < 0 ? undefined : end);
  return { iterations, outputByIteration: splitOutput(lines, outputLines, iterations), outputLines };
}

const echo = /\becho +(?!-)(?:"([^"]*)"|'([^']*)'|([^;|&"']*))(?! *[|>])/;

function splitOutput(
  lines: readonly string[],
  all: readonly number[],
  turns: ShellLoop["iterations"],
): ShellLoop["outputByIteration"] {
  const starts: number[] = [];
  for (const { commands } of turns) {
    const [, ...texts] = echo.exec(commands) ?? [];
    const heading = texts.find((text) => text !== undefined)?.trim();
    if (!heading) return undefined;
    // The line directly below a numeric heading is its result, even if it looks like the next heading.
    const minDistance = /^\d+$/.test(heading) ? 2 : 1;
    const from = starts.length === 0 ? 0 : (starts.at(-1) as number) + minDistance;
    const start = all.findIndex((at, place) => place >= from && lines[at]?.trim() === heading);
    if (start < 0) return undefined;
    starts.push(start);
  }
  return starts.map((start, turn) => ({
    heading: all[start] as number,
    below: all.slice(start + 1, starts[turn + 1]),
  }));
}

/** Returns the host of each response by line index, if a loop printed exactly one per iteration. */
export function assignLoopHosts(
  lines: readonly string[],
  isAnswer: (line: string) => boolean,
): ReadonlyMap<number, string> {
  const hosts = new Map<number, string>();
  for (const at of lines.keys()) {
    const parsed = parseShellLoop(lines, at);
    const answers = parsed?.outputLines.filter((place) => isAnswer(lines[place] as string)) ?? [];
    const isNamed =
      parsed?.outputByIteration?.every(({ heading }) => commandTarget(lines[heading] ?? "")?.host) ?? false;
    if (!parsed || isNamed || answers.length !== parsed.iterations.length) continue;
    for (const [turn, place] of answers.entries()) {
      const host = hostOfIteration(parsed.iterations[turn] as ShellLoop["iterations"][number]);
      if (host !== undefined) hosts.set(place, host);
    }
  }
  return hosts;
}

/** In `for i in 1 2; do ssh zk$i …`, the second iteration gives "zk2". */
function hostOfIteration({ item, commands }: ShellLoop["iterations"][number]): string | undefined {
  const withoutEchoes = commands.replace(/\b(?:echo|printf) (?:"[^"]*"|'[^']*'|[^;|&]*)(?! *\|)/g, "");
  return withoutEchoes.split(/[^\w.-]+/).find((word) => word.includes(item));
}
