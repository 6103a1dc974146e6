import { splitLines } from "../../../text/lines.ts";
import { maskSecrets } from "../../../text/mask-secrets.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/repeated-log-message.ts";

export interface NamedText {
  readonly file: string;
  readonly text: string;
}

/** The text that settings come from. The lines of a Compose override file are numbered as if it followed the main file. */
export class SourceText {
  readonly #parts: readonly { readonly file: string; readonly lines: readonly string[] }[];

  constructor(main: NamedText, override?: NamedText) {
    // Each text is masked as a whole, because the key of a secret can be on another line than its value.
    const texts = override ? [main, override] : [main];
    this.#parts = texts.map(({ file, text }) => ({ file, lines: splitLines(maskSecrets(text)) }));
  }

  /** Maps a combined line number to its file, its line number in that file, and its text with secrets masked. */
  locate(line: number): { readonly file: string; readonly line: number; readonly text: string } {
    const [main, override] = this.#parts;
    const mainLength = main?.lines.length ?? 0;
    const [part, own] = override && line > mainLength ? [override, line - mainLength] : [main, line];
    return { file: part?.file ?? "", line: own, text: part?.lines[own - 1] ?? "" };
  }

  quote(line: number): Evidence {
    const place = this.locate(line);
    return evidenceAt(place.file, place.line - 1, place.text);
  }
}
