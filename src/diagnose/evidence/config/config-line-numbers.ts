import { splitLines } from "../../../text/line-and-column.ts";
import { maskSecrets } from "../../../text/mask-secrets.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";

export interface NamedText {
  readonly file: string;
  readonly text: string;
}

/** Maps line numbers back to their files. The lines of a Compose override file are numbered as if it were appended. */
export class SourceText {
  readonly #parts: readonly { readonly file: string; readonly lines: readonly string[] }[];

  constructor(main: NamedText, override?: NamedText) {
    // Mask before splitting, because a key and its secret value can be on different lines.
    const texts = override ? [main, override] : [main];
    this.#parts = texts.map(({ file, text }) => ({ file, lines: splitLines(maskSecrets(text)) }));
  }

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
