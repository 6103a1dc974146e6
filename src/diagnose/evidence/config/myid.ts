import type { Scaled } from "../../../deployment/compose.ts";
import type { Setup } from "../../../deployment/images.ts";
import { splitLines } from "../../../text/lines.ts";
import type { Evidence } from "../../model/finding.ts";

/** A myid file; `id` is undefined where its first line is no number (QuorumPeerConfig.setupMyId). */
export interface MyidFile {
  readonly file: string;
  readonly id: number | undefined;
  readonly text: string;
  readonly evidence: Evidence;
  /** Of a container whose image writes it. */
  readonly setup?: Setup | undefined;
  /** Of one of several containers that have one description. */
  readonly scaled?: Scaled | undefined;
  /** On which machine a text shows it, "" where that does not say. */
  readonly host?: string;
}

export function readMyidFile(file: string, content: string): MyidFile {
  const [text = ""] = splitLines(content);
  const id = /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined;
  return { file, id, text, evidence: { file, line: 1, at: null, ms: null, text } };
}

/** Whether a terminal showed, in place of the file, that there is none. */
export function showsMissingMyid(shown: string): boolean {
  return /\bmyid['"’”]?: No such file or directory$/.test(shown);
}

/** Whether a file is one: by its name, as its content may be anything. */
export function isMyidFile(file: string): boolean {
  return /(?:^|[/\\])myid$/.test(file);
}
