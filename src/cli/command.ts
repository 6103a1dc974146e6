import type { Command } from "commander";
import type { CommandContext } from "./context.ts";

/** The interface of a CLI command. A command parses options, calls `app/`, prints, and returns an exit code. */
export interface CommandDefinition<Argument, Options> {
  /** Declares the command's name, its one argument and its options. */
  define(): Command;
  /** Chooses the format if none was given, for a command whose default depends on its input and output. */
  defaultFormat?(argument: Argument, options: Options, context: CommandContext): string;
  /** Runs the command and returns its exit code. Throws an InputError for bad input. */
  run(argument: Argument, options: Options, context: CommandContext, command: Command): Promise<number>;
}
