import type { Scaled } from "../../../formats/containers/compose-servers.ts";
import type { Setup } from "../../../formats/containers/find-image.ts";
import { splitLines } from "../../../text/line-and-column.ts";
import type { Evidence } from "../../model/finding.ts";

/** `id` is undefined if the first line is not a number (QuorumPeerConfig.setupMyId). */
export interface MyidFile {
  readonly file: string;
  readonly id: number | undefined;
  readonly text: string;
  readonly evidence: Evidence;
  /** Set if a Docker image generates the file. */
  readonly setup?: Setup | undefined;
  readonly scaled?: Scaled | undefined;
  /** Set only for terminal output: where `cat myid` ran, or "" if the host is not named. */
  readonly host?: string;
}

export function readMyidFile(file: string, content: string): MyidFile {
  const [text = ""] = splitLines(content);
  const id = /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined;
  return { file, id, text, evidence: { file, line: 1, at: null, ms: null, text } };
}

export function isMyidFile(file: string): boolean {
  return /(?:^|[/\\])myid$/.test(file);
}
