import { fileError, outputError } from "../../app/files/file-errors.ts";
import { ClosedPipeError, type Io, type OutputFile, type Terminal } from "../../app/files/io.ts";
import { InputError } from "../../errors/input-error.ts";
import { isStdout } from "../options/output-options.ts";

/** Texts are gathered up to this many UTF-16 units before they are written. */
const chunkSize = 1 << 16;
/** The same for a terminal, where a pager shows what does not fit; more is none that somebody reads. */
const pagedSize = 1 << 20;

/** Where a command's data goes: standard output, or a file that appears only when it is complete. */
export class Output {
  readonly #write: (text: string) => void;
  readonly #file: OutputFile | undefined;
  readonly #name: string | undefined;
  #gathered = "";
  /** The terminal, while all that was written can still be handed to its pager. */
  #terminal: Terminal | undefined;

  /** @param begins called before anything is written that others may show on the same terminal */
  constructor(io: Io, file: string | undefined, begins: () => void = () => undefined) {
    const isPaged = io.stdout.rows !== undefined && io.env["ZK_ELECT_PAGER"] !== "";
    this.#terminal = isStdout(file) && isPaged ? io.stdout : undefined;
    this.#name = isStdout(file) ? undefined : file;
    this.#file = isStdout(file) ? undefined : this.#guard(() => io.create(file));
    this.#write = (text) => {
      if (!this.#file) begins();
      (this.#file ?? io.stdout).write(text);
    };
  }

  write(text: string): void {
    this.#gathered += text;
    if (this.#gathered.length < (this.#terminal ? pagedSize : chunkSize)) return;
    this.flush();
  }

  /** Writes what has been gathered, and what comes later, without a pager: somebody may watch it come. */
  flush(): void {
    this.#terminal = undefined;
    const text = this.#gathered;
    this.#gathered = "";
    if (text !== "") this.#guard(() => this.#write(text));
  }

  /** Writes the rest; on a terminal a text that is higher goes to the pager. */
  async finish(): Promise<void> {
    const { rows = Number.POSITIVE_INFINITY, page } = this.#terminal ?? {};
    if (this.#gathered.split("\n").length > rows && (await page?.(this.#gathered))) this.#gathered = "";
    this.flush();
  }

  /** Everything was written. */
  commit(): void {
    this.#guard(() => this.#file?.commit());
  }

  /** Something went wrong: a file is left as it was. */
  abandon(): void {
    this.#file?.discard();
  }

  #guard<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      if (error instanceof ClosedPipeError || error instanceof InputError) throw error;
      throw this.#name === undefined ? outputError(error) : fileError(this.#name, error);
    }
  }
}

/**
 * Runs an action that writes; what it wrote to a file stays only if it succeeds.
 *
 * @param begins see {@link Output}
 */
export async function writeOutput<T>(
  io: Io,
  file: string | undefined,
  action: (output: Output) => T | Promise<T>,
  begins?: () => void,
): Promise<T> {
  const output = new Output(io, file, begins);
  let result: T;
  try {
    result = await action(output);
    await output.finish();
  } catch (error) {
    output.abandon();
    throw error;
  }
  output.commit();
  return result;
}
