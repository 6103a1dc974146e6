import { InputError } from "../../../src/core/errors/input-error.ts";
import { readDescription } from "../../../src/core/importers/read-scenario-text.ts";
import { findNotice } from "../../../src/core/scenario/model/import-notice.ts";

/** The flags that a text in sentences is understood as, or undefined if it is refused. */
export async function flagsOf(text: string): Promise<string | undefined> {
  try {
    const { notices } = await readDescription(text, "f");
    return findNotice(notices, "read-as")?.args.slice(1).join(" ");
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
