import { Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";

export const paste = (...lines: readonly string[]) => new Document("paste.txt", lines.join("\n"));

/** A command with its prompt. */
export const on = (host: string, command: string) => `[root@${host} ~]# ${command}`;

export const logLine = "2026-11-22 10:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING";
