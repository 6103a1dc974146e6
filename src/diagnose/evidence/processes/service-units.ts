/** How systemd and Supervisor are told to start a server: some by a command that returns, and they take the server for ended. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface ServiceUnit {
  readonly by: "systemd" | "supervisor";
  /** Whether it cannot keep a server up. */
  readonly returns: boolean;
  /** How many files the server may open, if that is said. */
  readonly limit: Evidence | undefined;
  readonly evidence: Evidence;
}

const runs = /^\s*(?:ExecStart|command)\s*=.*\b(?:zkServer\.sh|zookeeper-server-start(?:\.sh)?|QuorumPeerMain)\b/;
const starts = /\bzkServer\.sh['"]?(?: +--config +\S+)? +(?:start|restart)\b(?!-)/;
/** Such a unit may leave its process behind. */
const leaves = /^[^\S\n]*Type\s*=\s*forking\b|^[^\S\n]*RemainAfterExit\s*=\s*(?:yes|true|1|on)\b/im;

export function readServiceUnits(document: Document): ServiceUnit[] {
  const { lines } = document;
  const limited = lines.findIndex((line) => /^\s*LimitNOFILE\s*=/.test(line));
  const limit = limited < 0 ? undefined : document.evidenceAt(limited);
  return lines.flatMap((line, at): ServiceUnit[] => {
    if (!runs.test(line)) return [];
    const by = /^\s*ExecStart/.test(line) ? "systemd" : "supervisor";
    const returns = starts.test(line) && !(by === "systemd" && leaves.test(document.text));
    return [{ by, returns, limit, evidence: document.evidenceAt(at) }];
  });
}
