import type { Io } from "../../app/files/io.ts";
import { formatProblem } from "../../errors/input-error.ts";
import type { LogMessages } from "../../locales/en/logs.ts";
import type { LogWarning } from "../../logs/model/record.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import { maskSecretsIn } from "../../text/mask-secrets.ts";
import { ProgressLine } from "./progress.ts";

const mostAlike = 10;

/** Says on standard error what there is to say of logs, one line each, and how far their reading is. */
export class LogNotices {
  readonly words: LogMessages;
  readonly progress: ProgressLine;
  readonly #io: Io;
  #bytes = 0;
  /** By what was said of them. */
  readonly #files = new Map<string, Set<string>>();

  constructor(words: LogMessages, io: Io) {
    this.words = words;
    this.progress = new ProgressLine(io);
    this.#io = io;
  }

  /** The same log; says how much has been read. */
  watching({ file, chunks }: LogSource): LogSource {
    return { file, chunks: this.#counted(chunks) };
  }

  async *#counted(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      this.#bytes += chunk.length;
      this.progress.tell(() => this.words.reading(Math.round(this.#bytes / 1e6)));
      yield chunk;
    }
  }

  note(text: string): void {
    this.progress.clear();
    this.#io.notes.write(`zk-elect: ${text}\n`);
  }

  /** What was asked for and could not be done. */
  refuse(text: string): void {
    this.progress.clear();
    this.#io.stderr.write(`zk-elect: ${text}\n`);
  }

  /** Of many files of which there is the same to say, only the first ones are told at once. */
  warn(warning: LogWarning): void {
    const { file, line, args } = warning;
    if (args[0] === "told") return;
    const message = this.words.warning(maskSecretsIn(warning));
    const told = this.#files.get(message) ?? new Set();
    this.#files.set(message, told.add(file));
    if (told.size > mostAlike) return;
    this.note(formatProblem({ file, ...(line !== undefined && { line }), message }));
  }

  /** Nothing more comes: how many files have not been named. */
  end(): void {
    this.progress.clear();
    for (const [message, { size }] of this.#files) {
      if (size > mostAlike) this.note(this.words.moreFiles(size - mostAlike, message));
    }
    this.#files.clear();
  }
}
