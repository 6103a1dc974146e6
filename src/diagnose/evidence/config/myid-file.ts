import type { Scaled } from "../../../formats/containers/compose-servers.ts";
import type { Setup } from "../../../formats/containers/find-image.ts";
import { splitLines } from "../../../text/line-and-column.ts";
import type { Evidence } from "../../model/finding.ts";

/** A myid file. `id` is undefined if the first line is not a number (QuorumPeerConfig.setupMyId). */
export interface MyidFile {
  readonly file: string;
  readonly id: number | undefined;
  readonly text: string;
  readonly evidence: Evidence;
  /**
   * Set if a Docker image generates this myid file. Names the environment variables that the image reads, such as
   * ZOO_MY_ID.
   */
  readonly setup?: Setup | undefined;
  /** Set if the myid file belongs to a container that is scaled to several replicas. */
  readonly scaled?: Scaled | undefined;
  /**
   * The host on which a command such as `cat myid` printed the file, or "" if the host is not named. Set only for
   * terminal output.
   */
  readonly host?: string;
}

export function readMyidFile(file: string, content: string): MyidFile {
  const [text = ""] = splitLines(content);
  const id = /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined;
  return { file, id, text, evidence: { file, line: 1, at: null, ms: null, text } };
}

/**
 * Returns whether a file is named `myid`. The content is not checked, because an invalid myid file may contain
 * anything.
 */
export function isMyidFile(file: string): boolean {
  return /(?:^|[/\\])myid$/.test(file);
}
