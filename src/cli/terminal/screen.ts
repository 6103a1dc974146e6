import type { Style } from "../../core/render/style.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import { heightOf } from "../../core/render/text-width.ts";
import type { Io, LineEditor } from "../../wiring/io.ts";
import { promptMessagesOf } from "../translations.ts";
import { parseKey } from "./keys.ts";
import { toTextWidth } from "./resolve-style.ts";

/** A prompt takes two lines: an empty one, and the one on which the user types. */
const promptHeight = 2;

/**
 * An interactive terminal that prints one screenful at a time. It waits for Enter so that unread text does not scroll
 * out of view.
 */
export class Screen {
  /** Printed if the user presses Ctrl-C at a prompt. */
  textOnInterrupt: string | undefined;
  readonly #io: Io;
  readonly #style: Style;
  readonly #inputLines: AsyncIterator<string>;
  #editor: LineEditor | undefined;
  #textSinceInput = "";
  /** The last prompt with its reply, and the text before it. Its height changes if the window is resized. */
  #erasableText = "";
  #hasQuit = false;

  constructor(io: Io, style: Style) {
    this.#io = io;
    this.#style = style;
    this.#inputLines = splitIntoLines(io.stdin());
  }

  get isEmpty(): boolean {
    return this.#textSinceInput + this.#erasableText === "";
  }

  /** Has the width of the window now, so ask again for each screen. */
  get style(): Style {
    return { ...this.#style, width: toTextWidth(this.#size.columns) };
  }

  get #size() {
    return this.#io.stdout.currentSize?.() ?? this.#io.stdout;
  }

  /** The number of lines that fit above a prompt. */
  get capacity(): number {
    return Math.max(1, (this.#size.rows || Number.POSITIVE_INFINITY) - promptHeight);
  }

  heightOf(text: string): number {
    return heightOf(text, this.#size.columns);
  }

  /**
   * Prints complete lines of text, and keeps them together on one screen if possible. Prints nothing once the user has
   * quit.
   */
  async print(text: string): Promise<void> {
    const height = this.heightOf(text);
    if (height > this.capacity) {
      const paragraphs = splitIntoParagraphs(text);
      const parts = paragraphs.length > 1 ? paragraphs : text.split(/(?<=\n)/);
      if (parts.length > 1) {
        for (const part of parts) await this.print(part);
        return;
      }
    }
    const unread = this.#textSinceInput;
    if (unread !== "" && this.heightOf(unread) + height > this.capacity) await this.askForDirection(false);
    if (this.#hasQuit) return;
    this.#io.stdout.write(text);
    this.#textSinceInput += text;
  }

  /** Prints text that is read on its own. An empty line sets it off, if there is room. */
  async printPage(text: string): Promise<void> {
    const isSetOff = !this.isEmpty && this.heightOf(text) < this.capacity;
    await this.print(isSetOff ? `\n${text}` : text);
  }

  /** Returns the direction in which the user turns the page, or undefined if they quit. */
  async askForDirection(canGoBack: boolean): Promise<"next" | "back" | undefined> {
    const messages = promptMessagesOf(this.#style.messages.language);
    const reply = await this.askUntilDone(canGoBack ? messages.screenKeys : messages.continue, async (line) => {
      const key = parseKey(line);
      return key === "enter" || key === "next" || (key === "back" && canGoBack) ? { key } : messages.onlyKeys;
    });
    if (!reply) return undefined;
    return reply.key === "back" ? "back" : "next";
  }

  /**
   * `read` returns the result, or a sentence after which the prompt asks again. `lastLine` is the line that got the
   * last such sentence. Returns undefined if the user quits.
   */
  async askUntilDone<Result extends object>(
    prompt: string,
    read: (line: string, lastLine: string | undefined) => Promise<Result | string>,
  ) {
    let lastLine: string | undefined;
    let line = await this.ask(`\n${prompt}`);
    while (line !== undefined) {
      const reply = await read(line, lastLine);
      if (typeof reply !== "string") return reply;
      lastLine = line;
      // `erase` must clear the earlier prompt and its text too.
      this.#textSinceInput = this.#erasableText;
      line = await this.ask(blocksToText([{ kind: "line", text: reply }], this.style) + prompt);
    }
    return undefined;
  }

  async printParagraphs(text: string): Promise<void> {
    for (const paragraph of splitIntoParagraphs(text)) await this.print(paragraph);
  }

  /** Shows a prompt and returns the trimmed reply. Returns undefined if the user quits or has already quit. */
  async ask(prompt: string): Promise<string | undefined> {
    if (this.#hasQuit) return undefined;
    const typed = await this.#readLine(prompt);
    // Unlike Enter, Ctrl-D leaves the cursor after the prompt.
    if (typed === undefined) this.#io.stdout.write("\n");
    // A Chinese keyboard may type full-width letters and digits.
    const line = typed?.normalize("NFKC").trim() ?? "quit";
    // In the line editor, the cursor takes a column too, which can begin a new line.
    const cursor = this.#editor ? " " : "";
    this.#erasableText = `${this.#textSinceInput}${prompt}${typed ?? ""}${cursor}\n`;
    this.#textSinceInput = "";
    this.#hasQuit = parseKey(line) === "quit";
    return this.#hasQuit ? undefined : line;
  }

  async #readLine(prompt: string): Promise<string | undefined> {
    this.#editor ??= await this.#io.openLineEditor?.();
    if (!this.#editor) {
      this.#io.stdout.write(prompt);
      const cancel = this.textOnInterrupt ? this.#io.printOnInterrupt?.(this.textOnInterrupt) : undefined;
      const next = await this.#inputLines.next().finally(cancel);
      return next.done ? undefined : next.value;
    }
    const lastLine = prompt.lastIndexOf("\n") + 1;
    const earlierLines = prompt.slice(0, lastLine);
    this.#io.stdout.write(earlierLines);
    return this.#editor.read(prompt.slice(lastLine), this.#textSinceInput + earlierLines, this.textOnInterrupt);
  }

  /** Call this before work that can take seconds. Otherwise Ctrl-C acts only at the next prompt. */
  allowInterrupt(): void {
    this.#editor?.release();
  }

  /** Erases the prompt that the user has just answered, and the text printed since the user's previous answer. */
  erase(): void {
    // Move the cursor up, and erase everything below it.
    this.#io.stdout.write(`\u001b[${this.heightOf(this.#erasableText)}A\u001b[J`);
  }
}

function splitIntoParagraphs(text: string): string[] {
  return text === "" ? [] : text.split(/(?<=[^\n]\n)(?=\n)/);
}

async function* splitIntoLines(pieces: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = "";
  for await (const piece of pieces) {
    const lines = (rest + piece).split(/\r?\n/);
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest !== "") yield rest;
}
