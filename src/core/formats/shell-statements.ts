/** Groups a script's commands into statements: one command, or a whole block or function. */

import type { WrittenCommand } from "./shell-syntax.ts";

export type Statement = readonly WrittenCommand[];

export const firstWord = (command: WrittenCommand | undefined) => command?.words[0].text ?? "";

const blockEnds = new Map([
  ["then", "fi"],
  ["case", "esac"],
  ["do", "done"],
  ["{", "}"],
]);

export function splitStatements(commands: readonly WrittenCommand[], isScript: boolean): Statement[] {
  const statements: Statement[] = [];
  for (let at = 0; at < commands.length; at += statements.at(-1)?.length ?? 1)
    statements.push(statementAt(commands, at, isScript));
  return statements;
}

/** In a script, a block without an end takes the rest. In pasted text, its first word is prose. */
export function statementAt(commands: readonly WrittenCommand[], start: number, isScript: boolean): Statement {
  const end = findBlockEnd(commands, findOpener(commands, start)) ?? (isScript ? commands.length : start);
  return commands.slice(start, end + 1);
}

/** The head of a loop or a function belongs to its block. The condition of `if` runs anyway. */
function findOpener(commands: readonly WrittenCommand[], start: number): number {
  if (/^(?:while|until)$/.test(firstWord(commands[start])))
    return commands.findIndex((command, at) => at > start && firstWord(command) === "do");
  const isHead = firstWord(commands[start + 1]) === "do" || functionName(commands.slice(start, start + 2));
  return isHead ? start + 1 : start;
}

/** `start` itself if no block begins there. */
function findBlockEnd(commands: readonly WrittenCommand[], start: number): number | undefined {
  if (start < 0) return undefined;
  const opener = firstWord(commands[start]);
  const closer = blockEnds.get(opener);
  if (closer === undefined) return start;
  for (let at = start, depth = 0; at < commands.length; at++) {
    const [word] = firstWord(commands[at]).split(/[<>]/);
    if (word === opener) depth++;
    if (word === "elif" && opener === "then") depth--;
    if (word === closer && --depth === 0) return at;
  }
  return undefined;
}

export function functionName([head, brace]: Statement): string | undefined {
  const isFunction = firstWord(brace) === "{" && (firstWord(head) === "function" || brace?.operators === "()");
  return isFunction ? head?.words.at(-1)?.text : undefined;
}

/** The statement must be a function or a `for` loop. */
export const bodyOf = (statement: Statement) => statement.slice(2, -1);

/** The arms of `case` without their patterns, of which only one runs. Any other statement is one arm. */
export function listArms(statement: Statement): Statement[] {
  if (statement.findLastIndex((command) => firstWord(command) === "case") !== 0) return [statement];
  const arms: WrittenCommand[][] = [];
  let isPattern = true;
  for (const command of statement) {
    if (isPattern && command.operators.includes(")")) arms.push([]);
    isPattern = command.operators.includes(";;") || (isPattern && !command.operators.includes(")"));
    if (!isPattern) arms.at(-1)?.push(command);
  }
  return arms;
}
