/** What a script's text shows of its functions, without following a call. */

import { listCommands, type ShellFunction, type Statement } from "./shell-blocks.ts";
import { joinWords, type WrittenCommand } from "./shell-syntax.ts";

/** A function and its local variables. */
interface Scope extends ShellFunction {
  readonly locals: readonly string[];
}

export class ScriptFunctions {
  /** By a word: the functions that mention it. */
  readonly #mentionedBy = new Map<string, Set<string>>();
  readonly #scopes = new Map<WrittenCommand, Scope>();

  constructor(statements: readonly Statement[]) {
    for (const definition of statements.filter((statement) => statement.kind === "function")) {
      const scope = { ...definition, locals: listLocals(definition) };
      for (const command of listCommands(definition.body)) {
        this.#scopes.set(command, scope);
        for (const word of listPossibleCalls(command))
          this.#mentionedBy.set(word, (this.#mentionedBy.get(word) ?? new Set<string>()).add(scope.name));
      }
    }
  }

  /** The functions that may call this one, directly or through others. */
  findCallers(name: string): Set<string> {
    const callers = new Set(this.#mentionedBy.get(name));
    for (const caller of callers) for (const next of this.#mentionedBy.get(caller) ?? []) callers.add(next);
    return callers;
  }

  /** The function around the command, if there is one. */
  findScope(command: WrittenCommand): Scope | undefined {
    return this.#scopes.get(command);
  }
}

/** `declare -g` sets a global variable, and `declare -p` only prints one. */
const localDeclaration = /^(?:local|declare) (?!-\w*[gp])/;

export function listLocals({ body }: ShellFunction): string[] {
  const declarations = listCommands(body).filter(({ words }) => localDeclaration.test(joinWords(words)));
  return declarations.flatMap(({ words }) => words.map(({ text }) => text.replace(/=.*/s, "")));
}

/** Any word may name a function, as in `retry start`, but not in `docker start`. */
export function listPossibleCalls({ words }: WrittenCommand): string[] {
  return words[0].text === "docker" ? [] : words.map(({ text }) => text);
}

/** One call is enough if a loop has begun above it and not ended. */
export function mayBeCalledAgain(name: string, commands: readonly WrittenCommand[]): boolean {
  let loopDepth = 0;
  let mentions = 0;
  for (const { words } of commands) {
    if (words[0].text === "do") loopDepth++;
    if (/^done\b/.test(words[0].text)) loopDepth--;
    if (words.some(({ text }) => text === name)) mentions += loopDepth > 0 ? 2 : 1;
  }
  // The definition is one mention.
  return mentions > 2;
}
