/** Reads how systemd and Supervisor are configured to start a server. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface ServiceUnit {
  readonly by: "systemd" | "supervisor";
  /** Whether the start command exits immediately, which makes the service manager treat the server as stopped. */
  readonly exitsImmediately: boolean;
  /** The line that limits the number of open files, if there is one. */
  readonly openFilesLimit: Evidence | undefined;
  readonly evidence: Evidence;
}

const startCommand =
  /^\s*(?:ExecStart|command)\s*=.*\b(?:zkServer\.sh|zookeeper-server-start(?:\.sh)?|QuorumPeerMain)\b/;
const startsInBackground = /\bzkServer\.sh['"]?(?: +--config +\S+)? +(?:start|restart)\b(?!-)/;
/**
 * Matches systemd settings, such as `Type=forking`, that allow the start command to exit while the server keeps
 * running.
 */
const allowsForking = /^[^\S\n]*Type\s*=\s*forking\b|^[^\S\n]*RemainAfterExit\s*=\s*(?:yes|true|1|on)\b/im;

export function readServiceUnits(document: Document): ServiceUnit[] {
  const { lines } = document;
  const limitIndex = lines.findIndex((line) => /^\s*LimitNOFILE\s*=/.test(line));
  const openFilesLimit = limitIndex < 0 ? undefined : document.evidenceAt(limitIndex);
  return lines.flatMap((line, at): ServiceUnit[] => {
    if (!startCommand.test(line)) return [];
    const by = /^\s*ExecStart/.test(line) ? "systemd" : "supervisor";
    const exitsImmediately = startsInBackground.test(line) && !(by === "systemd" && allowsForking.test(document.text));
    return [{ by, exitsImmediately, openFilesLimit, evidence: document.evidenceAt(at) }];
  });
}
