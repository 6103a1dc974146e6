import type { Command } from "commander";
import type { CommandContext } from "./context.ts";

/** A command parses options, calls `app/`, prints, and returns an exit code. */
export interface CommandDefinition<Argument, Options> {
  define(): Command;
  /** Chooses the format if none was given, for a command whose default depends on its input and output. */
  defaultFormat?(argument: Argument, options: Options, context: CommandContext): string;
  /** Throws an InputError for bad input. */
  run(argument: Argument, options: Options, context: CommandContext, command: Command): Promise<number>;
}
