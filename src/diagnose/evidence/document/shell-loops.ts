/** What a shell's loop asked, as `for h in zk1 zk2 zk3; do ssh $h zkServer.sh status | tail -1; done` does, and what it printed. */

import { expandLoopItems } from "../../../parsers/shell.ts";
import { parsePromptCommand } from "../../../text/shell-prompt.ts";
import { commandTarget } from "./command-target.ts";

const loop = /\bfor (\w+) in ([^;]+?) *; *do\b(.*)$/;

export interface ShellLoop {
  /** For each turn the commands, with the item in place of the variable. */
  readonly turns: readonly { readonly item: string; readonly commands: string }[];
  /** For each turn the places of the lines that it printed, and of the heading that it echoed above them, if there is one. */
  readonly printed: readonly { readonly heading: number; readonly below: readonly number[] }[] | undefined;
  /** The places of all lines that it printed. */
  readonly all: readonly number[];
}

/** The loop that a line has; undefined where it has none, or one over what only the shell knows. */
export function parseShellLoop(lines: readonly string[], at: number): ShellLoop | undefined {
  const line = lines[at] ?? "";
  const [, name = "", list = "", body = ""] = (line.includes("for ") && loop.exec(line)) || [];
  const items = name === "" ? [] : expandLoopItems(list.trim());
  if (items.length === 0) return undefined;
  const variable = new RegExp(`\\$(?:\\{${name}\\}|${name}\\b)`, "g");
  const turns = items.map((item) => ({ item, commands: body.replace(variable, () => item) }));
  // What is typed next ends what it printed.
  const end = lines.findIndex((one, next) => next > at && parsePromptCommand(one) !== undefined);
  const all = [...lines.keys()].slice(at + 1, end < 0 ? undefined : end);
  return { turns, printed: parted(lines, all, turns), all };
}

const echo = /\becho +(?!-)(?:"([^"]*)"|'([^']*)'|([^;|&"']*))(?! *[|>])/;

/** What each turn printed behind the heading that it echoes first. */
function parted(lines: readonly string[], all: readonly number[], turns: ShellLoop["turns"]): ShellLoop["printed"] {
  const starts: number[] = [];
  for (const { commands } of turns) {
    const [, ...texts] = echo.exec(commands) ?? [];
    const heading = texts.find((text) => text !== undefined)?.trim();
    // A number may be both, a heading and what is asked: then another line at least stands between two headings.
    const least = /^\d+$/.test(heading ?? "") ? 2 : 1;
    const from = starts.length === 0 ? 0 : (starts.at(-1) as number) + least;
    const start = heading ? all.findIndex((at, place) => place >= from && lines[at]?.trim() === heading) : -1;
    if (start < 0) return undefined;
    starts.push(start);
  }
  return starts.map((start, turn) => ({
    heading: all[start] as number,
    below: all.slice(start + 1, starts[turn + 1]),
  }));
}

/**
 * The host of each line that answers in such a loop, by the places of the lines: those that show which it was only by their order,
 * and have no heading that names it.
 * None where there are more answers, or fewer, than servers were asked.
 *
 * @param isAnswer whether a line is one
 */
export function assignLoopHosts(
  lines: readonly string[],
  isAnswer: (line: string) => boolean,
): ReadonlyMap<number, string> {
  const hosts = new Map<number, string>();
  for (const at of lines.keys()) {
    const asked = parseShellLoop(lines, at);
    const answers = asked?.all.filter((place) => isAnswer(lines[place] as string)) ?? [];
    const isNamed = asked?.printed?.every(({ heading }) => commandTarget(lines[heading] ?? "")?.host) ?? false;
    if (!asked || isNamed || answers.length !== asked.turns.length) continue;
    for (const [turn, place] of answers.entries()) {
      const host = hostIn(asked.turns[turn] as ShellLoop["turns"][number]);
      if (host !== undefined) hosts.set(place, host);
    }
  }
  return hosts;
}

/** The word of the commands in which the item stands; what is printed to tell the turns apart need not be the host. */
function hostIn({ item, commands }: ShellLoop["turns"][number]): string | undefined {
  const asking = commands.replace(/\b(?:echo|printf) (?:"[^"]*"|'[^']*'|[^;|&]*)(?! *\|)/g, "");
  return asking.split(/[^\w.-]+/).find((word) => word.includes(item));
}
