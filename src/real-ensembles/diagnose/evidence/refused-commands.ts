/** Four-letter words that a monitoring tool reports as refused by the whitelist. */

import type { Evidence } from "../model/finding.ts";
import type { Document } from "./pasted-text/document.ts";

export interface RefusedCommands {
  readonly commands: readonly string[];
  readonly host: string | undefined;
  readonly evidence: Evidence;
}

const fourLetterWord =
  /(?<![\w./-])(?:ruok|mntr|conf|cons|crst|dirs|dump|envi|gtmk|isro|srst|srvr|stat|stmk|wch[cps])(?![\w./-])/g;
const refusal =
  /not executed because|could not execute|n['o]t allowed|not in (?:the )?['"]?(?:4lw\.commands\.)?whitelist|not enabled/i;
/** ZooKeeper's own message, as opposed to a monitoring tool's. */
const serverMessage = /\bCommand \w+ is not executed|^\s*\w{4} is not executed/;

export function readRefusedCommands(document: Document): RefusedCommands[] {
  if (!/whitelist/i.test(document.text)) return [];
  return document.lines.flatMap((line, at): RefusedCommands[] => {
    const commands = [...new Set(line.match(fourLetterWord) ?? [])];
    if (!/whitelist/i.test(line) || !refusal.test(line) || serverMessage.test(line) || commands.length === 0) return [];
    const host = /(?<![\w.-])([\w-]+(?:\.[\w-]+)*):\d{4,5}\b/.exec(line)?.[1];
    return [{ commands, host, evidence: document.evidenceAt(at) }];
  });
}
