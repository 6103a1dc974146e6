import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import { setImmediate } from "node:timers/promises";
import type { LineEditor } from "../../wiring/io.ts";

const { stdin, stdout } = process;

/**
 * The terminal stays in raw mode between prompts. Otherwise it would echo what is typed ahead, in the middle of a table.
 * Node restores the mode when the process exits, and also on SIGINT and SIGTERM.
 */
export class TerminalLineEditor implements LineEditor {
  #history: string[] = [];
  /** Keys that no prompt has taken yet, such as the later lines of pasted text. */
  #typedAhead: string[] = [];

  constructor() {
    // Saving the code cache at exit can take seconds, in which the user may already type a command for the shell.
    process.prependOnceListener("exit", () => this.release());
  }

  async read(prompt: string, textAbove: string, textOnInterrupt = ""): Promise<string | undefined> {
    if (!stdin.isRaw) this.#typedAhead = this.#typedAhead.concat(await enterRawMode());
    // Readline gets one character at a time. Given several, it would take the lines that were typed ahead too.
    const input = new PassThrough();
    const editor = createInterface({ input, output: stdout, terminal: true, prompt, history: this.#history });
    let typed: string | undefined;
    let isClosed = false;
    editor.on("history", (history) => (this.#history = history));
    editor.on("close", () => (isClosed = true));
    editor.on("line", (line) => {
      typed = line;
      editor.close();
    });
    editor.on("SIGINT", () => this.#interrupt(textOnInterrupt));
    editor.on("SIGTSTP", () => {
      this.#suspend();
      stdout.write(textAbove);
      editor.prompt(true);
    });
    editor.prompt();
    while (!isClosed) {
      if (this.#typedAhead.length === 0) this.#typedAhead = await waitForKeys();
      const character = this.#typedAhead.shift();
      if (character === undefined) editor.close();
      else input.emit("data", character);
    }
    return typed;
  }

  release(): void {
    stdin.setRawMode(false);
  }

  /** In raw mode, Ctrl-C is only a key. Like a terminal, this signals the whole job, so that a shell script ends too. */
  #interrupt(text: string): void {
    stdout.write(`^C\n${text}`);
    this.release();
    process.kill(0, "SIGINT");
  }

  /** Returns after `fg`. Like a terminal, it stops the whole job: the shell may be waiting for npm, and not for Node. */
  #suspend(): void {
    this.release();
    process.kill(0, "SIGTSTP");
    stdin.setRawMode(true);
  }
}

/** Returns the keys that were typed before. Linux turns a Ctrl-D among them into NUL, which later means Ctrl-Space. */
async function enterRawMode(): Promise<string[]> {
  let text = "";
  const collect = (more: string) => (text += more);
  stdin.setEncoding("utf8").setRawMode(true).on("data", collect).resume();
  // Node polls the terminal between two immediates.
  await setImmediate();
  await setImmediate();
  stdin.off("data", collect).pause();
  return splitIntoKeys(text.replaceAll("\0", "\x04"));
}

/** Returns no keys if the terminal is gone. Pauses `stdin` afterwards, so that it does not keep the process alive. */
function waitForKeys(): Promise<string[]> {
  if (stdin.destroyed) return Promise.resolve([]);
  return new Promise((resolve) => {
    const onKeys = (text: string) => {
      stdin.off("data", onKeys).off("end", onEnd).off("error", onEnd).pause();
      resolve(splitIntoKeys(text));
    };
    const onEnd = () => onKeys("");
    stdin.on("data", onKeys).on("end", onEnd).on("error", onEnd).resume();
  });
}

function splitIntoKeys(text: string): string[] {
  return [...text.replaceAll("\r\n", "\r")];
}
