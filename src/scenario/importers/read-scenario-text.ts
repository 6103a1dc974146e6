import { InputError, maskFaultsBySource } from "../../errors/input-error.ts";
import type { Description } from "../model/description.ts";

/**
 * Parses a scenario in any supported input format. The result is not validated yet, so that command-line flags can
 * still change it.
 *
 * @param text the whole file; CRLF and a byte order mark are allowed
 * @param file the file name for error messages, or `-` for standard input
 * @throws {InputError} if the text is in none of the formats
 */
export async function readDescription(text: string, file: string): Promise<Description> {
  // Load the importers lazily, because built-in scenarios and flags do not need them.
  const { importDescription } = await import("./choose-importer.ts");
  try {
    const description = await importDescription(text, file);
    return { ...description, faults: maskFaultsBySource(description.faults, text) };
  } catch (error) {
    throw error instanceof InputError ? new InputError(maskFaultsBySource(error.faults, text)) : error;
  }
}
