/** Groups a script's commands into branches, loops and functions. */

import { joinWords, type WrittenCommand } from "./shell-syntax.ts";

export type Statement =
  | { readonly kind: "command"; readonly command: WrittenCommand }
  | Branches
  | Loop
  | ShellFunction;

/** From `if`, `case`, `&&` or `||`. At most one of the branches runs. */
export interface Branches {
  readonly kind: "branches";
  readonly branches: readonly (readonly Statement[])[];
  /** One of the branches always runs, as with `else` or `*)`. */
  readonly isExhaustive: boolean;
}

export interface Loop {
  readonly kind: "loop";
  /** The command before `do`, such as `for i in 1 2 3`. */
  readonly head: WrittenCommand;
  readonly body: readonly Statement[];
}

export interface ShellFunction {
  readonly kind: "function";
  readonly name: string;
  readonly body: readonly Statement[];
}

export function parseBlocks(commands: readonly WrittenCommand[]): Statement[] {
  return new BlockParser(commands).parseUntil(() => false);
}

/** A shell stops with a syntax error at such an `if`. A lone `if` or `then` may be a word in a here-document. */
export function lacksFi(commands: readonly WrittenCommand[]): boolean {
  const count = (word: RegExp) => commands.filter(startsWith(word)).length;
  return count(/^if$/) > count(/^fi\b/) && count(/^then$/) > count(/^(?:fi|elif)\b/);
}

/** In the order of the text. */
export function listCommands(statements: readonly Statement[]): WrittenCommand[] {
  return statements.flatMap((statement) => {
    if (statement.kind === "command") return [statement.command];
    return listCommands(statement.kind === "branches" ? statement.branches.flat() : statement.body);
  });
}

type CommandTest = (command: WrittenCommand) => boolean;

function startsWith(word: RegExp): CommandTest {
  return ({ words }) => word.test(words[0].text);
}

/** Deeper blocks are read as plain commands, so that no input overflows the stack. */
const maxDepth = 30;

/** After such a command, `&&` only says that the script stops if it fails. */
const action =
  /^(?:sudo )?(?:(?:docker|podman)\b(?!(?: \w+)? (?:inspect|ps|ls|exec)\b)|(?:cd|mkdir|sleep|echo|export) |\w+=)/;

class BlockParser {
  readonly #commands: readonly WrittenCommand[];
  /** The index of the last `fi` and `esac`. Without one, `then` or `case` is a word of the prose around pasted commands. */
  readonly #lastEnd: { readonly fi: number; readonly esac: number };
  #position = 0;
  #depth = 0;

  constructor(commands: readonly WrittenCommand[]) {
    this.#commands = commands.filter(({ words }) => words[0].text !== ">");
    this.#lastEnd = {
      fi: this.#commands.findLastIndex(startsWith(/^fi\b/)),
      esac: this.#commands.findLastIndex(startsWith(/^esac\b/)),
    };
  }

  /** Stops before the command that `isEnd` accepts. */
  parseUntil(isEnd: CommandTest): Statement[] {
    const statements: Statement[] = [];
    /** The branch that the last `&&` or `||` began. A further `&&` continues it. */
    let branch: Statement[] | undefined;
    this.#depth++;
    for (let command = this.#peek(0); command && !isEnd(command); command = this.#peek(0)) {
      const followsAction = action.test(joinWords(this.#peek(-1)?.words ?? []));
      const isChained = command.operators.includes("&&");
      if (command.operators.includes("||") || (isChained && !followsAction)) {
        branch = [];
        statements.push({ kind: "branches", branches: [branch], isExhaustive: false });
      } else if (!isChained) branch = undefined;
      (branch ?? statements).push(...this.#parseStatement(command));
    }
    this.#depth--;
    return statements;
  }

  #peek(offset: number): WrittenCommand | undefined {
    return this.#commands[this.#position + offset];
  }

  #parseStatement(command: WrittenCommand): Statement[] {
    const previous = this.#peek(-1);
    const [first, , third] = command.words.map(({ text }) => text);
    this.#position++;
    if (this.#depth > maxDepth) return [{ kind: "command", command }];
    if (first === "then" && this.#position <= this.#lastEnd.fi) return [this.#parseIf()];
    if (first === "case" && third === "in" && this.#position <= this.#lastEnd.esac) return [this.#parseCase()];
    if (first === "do" && previous) return [{ kind: "loop", head: previous, body: this.#parseBody(/^done\b/) }];
    if (first !== "{") return [{ kind: "command", command }];

    const body = this.#parseBody(/^\}/);
    const isFunction = command.operators.endsWith("()") || previous?.words[0].text === "function";
    return isFunction ? [{ kind: "function", name: previous?.words.at(-1)?.text ?? "", body }] : body;
  }

  #parseBody(end: RegExp): Statement[] {
    const body = this.parseUntil(startsWith(end));
    this.#position++;
    return body;
  }

  /** Begins after the first `then`. */
  #parseIf(): Branches {
    const branches: Statement[][] = [];
    let isExhaustive = false;
    for (;;) {
      branches.push(this.parseUntil(startsWith(/^(?:elif$|else$|fi\b)/)));
      const keyword = this.#peek(0)?.words[0].text;
      this.#position++;
      if (keyword === "else") isExhaustive = true;
      else if (keyword === "elif") this.#parseBody(/^then$/);
      else return { kind: "branches", branches, isExhaustive };
    }
  }

  /** The pattern of a branch, as in `start)`, is read as its first command. */
  #parseCase(): Branches {
    const isEnd = startsWith(/^esac\b/);
    const branches: Statement[][] = [];
    let isExhaustive = false;
    for (let first = this.#peek(0); first && !isEnd(first); first = this.#peek(0)) {
      if (first.words[0].text === "*") isExhaustive = true;
      branches.push(this.parseUntil((one) => isEnd(one) || (one !== first && one.operators.includes(";;"))));
    }
    this.#position++;
    return { kind: "branches", branches, isExhaustive };
  }
}
