/** Four-letter commands that a server does not allow, as those tell who ask them: Solr, exporters, other monitoring. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface RefusedCommands {
  readonly commands: readonly string[];
  /** The server that was asked, as it is called there; "" where that is not told. */
  readonly host: string;
  readonly evidence: Evidence;
}

const command =
  /(?<![\w./-])(?:ruok|mntr|conf|cons|crst|dirs|dump|envi|gtmk|isro|srst|srvr|stat|stmk|wch[cps])(?![\w./-])/g;
const refusal =
  /not executed because|could not execute|n['o]t allowed|not in (?:the )?['"]?(?:4lw\.commands\.)?whitelist|not enabled/i;
/** The server's own words, in its log or as its answer: these are read as what they are. */
const ofServer = /\bCommand \w+ is not executed|^\s*\w{4} is not executed/;

export function readRefusedCommands(document: Document): RefusedCommands[] {
  if (!/whitelist/i.test(document.text)) return [];
  return document.lines.flatMap((line, at): RefusedCommands[] => {
    const commands = [...new Set(line.match(command) ?? [])];
    if (!/whitelist/i.test(line) || !refusal.test(line) || ofServer.test(line) || commands.length === 0) return [];
    const host = /(?<![\w.-])([\w-]+(?:\.[\w-]+)*):\d{4,5}\b/.exec(line)?.[1] ?? "";
    return [{ commands, host, evidence: document.evidenceAt(at) }];
  });
}
