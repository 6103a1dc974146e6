import { InputError, maskFaultsBySource } from "../errors/input-error.ts";
import type { Description } from "../scenario/model/description.ts";
import type { ImportOptions } from "./choose-importer.ts";

/**
 * Parses a scenario in any format, but does not validate it, so that flags can still change it. `file` is for error
 * messages, and is `-` for standard input.
 */
export async function readDescription(text: string, file: string, options: ImportOptions = {}): Promise<Description> {
  // Built-in scenarios and flags do not need the importers.
  const { importDescription } = await import("./choose-importer.ts");
  try {
    const description = await importDescription(text, file, options);
    return { ...description, faults: maskFaultsBySource(description.faults, text) };
  } catch (error) {
    throw error instanceof InputError ? new InputError(maskFaultsBySource(error.faults, text)) : error;
  }
}
