import { encodeDocument } from "../../core/trace/format/encode-as-ndjson.ts";
import type { Comparison } from "./differences.ts";
import type { Row } from "./results.ts";

/** The output of `compare --json`. */
export interface ComparisonDocument extends Pick<Comparison, "differences"> {
  readonly type: "comparison";
  readonly version: 1;
  /** The language of the rule descriptions in `rows[].decides`. */
  readonly language: string;
  readonly cluster: Comparison["header"]["cluster"];
  /** The results of the comparison, with one row per protocol. */
  readonly rows: readonly (Row & {
    /** A short description of how the protocol decides which server wins an election. */
    readonly decides: string | undefined;
  })[];
}

export function comparisonToJson(
  comparison: Comparison,
  decides: ReadonlyMap<string, string>,
  language: string,
): string {
  const { header, rows, differences } = comparison;
  const document: ComparisonDocument = {
    type: "comparison",
    version: 1,
    language,
    cluster: header.cluster,
    rows: rows.map((row) => ({ ...row, decides: decides.get(row.preset ?? row.protocol) })),
    differences,
  };
  return encodeDocument(document);
}
