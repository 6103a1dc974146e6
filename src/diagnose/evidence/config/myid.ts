import type { Scaled } from "../../../deployment/compose.ts";
import type { Setup } from "../../../deployment/images.ts";
import { splitLines } from "../../../text/lines.ts";
import type { Evidence } from "../../model/finding.ts";

/** A myid file. `id` is undefined if the first line is not a number (QuorumPeerConfig.setupMyId). */
export interface MyidFile {
  readonly file: string;
  readonly id: number | undefined;
  readonly text: string;
  readonly evidence: Evidence;
  /** Present if the image of a container writes the file. */
  readonly setup?: Setup | undefined;
  /** Present for one of several replicas of a container. */
  readonly scaled?: Scaled | undefined;
  /** For a file that a terminal shows, its host, or "" if the host is not named. */
  readonly host?: string;
}

export function readMyidFile(file: string, content: string): MyidFile {
  const [text = ""] = splitLines(content);
  const id = /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined;
  return { file, id, text, evidence: { file, line: 1, at: null, ms: null, text } };
}

/** Recognizes a myid file by its name, because a wrong one may contain anything. */
export function isMyidFile(file: string): boolean {
  return /(?:^|[/\\])myid$/.test(file);
}
