import { splitLines } from "../../../text/line-and-column.ts";
import type { Evidence } from "../../model/finding.ts";

export interface EpochFile {
  readonly which: "currentEpoch" | "acceptedEpoch";
  readonly epoch: number;
  readonly evidence: Evidence;
}

export function isEpochFile(file: string): boolean {
  return /(?:^|[/\\])(?:current|accepted)Epoch$/.test(file);
}

export function readEpochFile(file: string, content: string): EpochFile {
  const [text = ""] = splitLines(content);
  const which = file.endsWith("currentEpoch") ? "currentEpoch" : "acceptedEpoch";
  return { which, epoch: Number(text), evidence: { file, line: 1, at: null, ms: null, text } };
}
