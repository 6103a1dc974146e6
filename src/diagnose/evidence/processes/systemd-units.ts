import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface ServiceUnit {
  readonly by: "systemd" | "supervisor";
  /** The service manager then treats the server as stopped. */
  readonly exitsImmediately: boolean;
  readonly openFilesLimit: Evidence | undefined;
  readonly evidence: Evidence;
}

const startCommand =
  /^\s*(?:ExecStart|command)\s*=.*\b(?:zkServer\.sh|zookeeper-server-start(?:\.sh)?|QuorumPeerMain)\b/;
const startsInBackground = /\bzkServer\.sh['"]?(?: +--config +\S+)? +(?:start|restart)\b(?!-)/;
/** With either setting, systemd does not treat the server as stopped when the start command exits. */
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
