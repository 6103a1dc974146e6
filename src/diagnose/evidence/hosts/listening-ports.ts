/** Who listens on which port of a machine: netstat, ss, lsof. */

import type { Evidence } from "../../model/finding.ts";
import { parsePort } from "../../parse/socket-address.ts";
import type { Document } from "../document/document.ts";

interface Listener {
  readonly address: string;
  readonly port: number;
  /** "java", "" where it is not shown. */
  readonly program: string;
  readonly pid: string;
  readonly evidence: Evidence;
}

/** What one command printed. */
export interface PortListing {
  /** "" where nothing says. */
  readonly host: string;
  readonly listeners: readonly Listener[];
  /** Whether a port would be in it if anybody listened there. */
  readonly shows: (port: number) => boolean;
  /** The command, else the first row. */
  readonly evidence: Evidence;
}

/** Address, port, process and its id, in the order of the groups that are named. */
const rows: readonly RegExp[] = [
  // Linux, macOS, Windows.
  /^\s*tcp\w*\s+\d+\s+\d+\s+(?<address>\S+)[:.](?<port>[\w-]+)\s+\S+\s+LISTEN\b\s*(?:(?<pid>\d+)\/(?<program>[\w.-]+))?/,
  /^\s*TCP\s+(?<address>\S+):(?<port>\d+)\s+\S+\s+LISTENING\s+(?<pid>\d+)/,
  /^\s*(?:tcp\s+)?LISTEN\s+\d+\s+\d+\s+(?<address>\S+):(?<port>[\w-]+)\s+\S+(?:\s+users:\(\("(?<program>[^"]+)",(?:pid=)?(?<pid>\d+))?/,
  /^\s*(?<program>\S+)\s+(?<pid>\d+)\s+\S+\s+\S+\s+IPv[46]\s.*\bTCP (?<address>\S+):(?<port>[\w-]+) \(LISTEN\)/,
];

const command = /(?:^|[#$>|] *|\bsudo )((?:netstat|ss|lsof)\b.*)$/;

/** Without one of these options netstat and ss leave out whoever only listens. */
const listens = /^lsof\b|^\w+(?:\.exe)?(?: [^|]*?)? (?:-[a-z46]*[al]|--all\b|--listening\b|\/a)/i;
/** Connections alone, or something made of the rows: counts, single columns, a part of them. */
const remade =
  /\b(?:ESTAB(?:LISHED)?|(?:TIME|CLOSE|FIN)[-_]\w+|SYN[-_]\w+)\b|\| *(?:sudo )?(?:awk|cut|uniq|wc|head|tail)\b|\bgrep\b[^|]* (?:-[a-zA-Z]*[co]|--count\b)|\bgrep\b[^|]* -[a-zA-Z]*v[^|]*LISTEN/i;

export function readPortListings(document: Document): PortListing[] {
  if (!/\bLISTEN|\b(?:netstat|ss|lsof) +-/.test(document.text)) return [];
  const found: PortListing[] = [];
  let host = "";
  let filter: string | undefined;
  let listeners: Listener[] | undefined;
  let top: Evidence | undefined;
  const end = (isWhole: boolean) => {
    // Where the text ends with the command, its output may not have been copied.
    if (top && listeners && (isWhole || listeners.length > 0))
      found.push({ host, listeners, shows: showing(filter, listeners), evidence: top });
    [filter, listeners, top] = [undefined, undefined, undefined];
  };
  for (const [at, line] of document.lines.entries()) {
    const evidence = document.evidenceAt(at);
    const listener = listenerIn(line, evidence);
    if (listener) {
      listeners ??= [];
      listeners.push(listener);
      top ??= evidence;
      continue;
    }
    const asked = document.targetAt(at);
    const asks = command.exec(line)?.[1];
    if (asked || asks !== undefined) end(asked !== undefined);
    if (asked) host = asked.host;
    if (asks !== undefined) [filter, listeners, top] = [asks, [], evidence];
  }
  end(false);
  return found;
}

function listenerIn(line: string, evidence: Evidence): Listener | undefined {
  for (const row of rows) {
    const { address = "", port = "", program = "", pid = "" } = row.exec(line)?.groups ?? {};
    const number = parsePort(port);
    if (number !== undefined) return { address, port: number, program, pid, evidence };
  }
  return undefined;
}

/** By what the command asks for: `-i:2181`, `grep 2181`, `grep -E "2181|3888"`, `grep java`, or all. */
function showing(filter: string | undefined, listeners: readonly Listener[]): PortListing["shows"] {
  const words =
    filter === undefined
      ? []
      : Array.from(
          filter.matchAll(/\bgrep\s+(.*?)(?=\||$)|-i *(?:tcp)?:(\S+)/gi),
          ([, ...all]) => all.find(Boolean) ?? "",
        );
  const kept = words.filter((word) => !/(?:^| )-v\b|LISTEN/i.test(word)).join(" ");
  const numbers: readonly string[] = kept.match(/\d+/g) ?? [];
  // Whoever leaves out the command may have left out rows, too.
  const isWhole = filter !== undefined && listens.test(filter) && !remade.test(filter);
  if (!isWhole) return (port) => listeners.some((one) => one.port === port);
  const isOfProcess = listeners.some(({ pid }) => numbers.includes(pid)) || /java|zoo/i.test(kept);
  if (kept === "" || isOfProcess) return () => listeners.length > 0;
  return (port) => numbers.some((digits) => digits.length > 1 && String(port).includes(digits));
}
