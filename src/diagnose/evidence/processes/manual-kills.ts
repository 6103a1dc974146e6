/** Servers that somebody killed at a terminal, as when their port was wanted for another program, and did not start again. */

import { sidFromName } from "../../../logs/identity/id-from-name.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";
import { readProcessList } from "./process-list.ts";

export interface ManualKill {
  readonly sid: number | undefined;
  /** null where the command does not name them. */
  readonly pid: string | null;
  readonly port: number | null;
  readonly evidence: Evidence;
}

/** With some signals Java goes on: it is only looked for (0), writes what its threads do (QUIT), or pauses. */
const kills =
  /(?:^|[\s;&|(])(?:kill|pkill|killall|taskkill)(?:\.exe)? +(?!-(?:s +)?(?:SIG)?(?:[03l]|1[89]|QUIT|STOP|CONT)\b)\S|(?:^|[\s;&|])fuser +-\w*k/i;
const ofName = /zookeeper|QuorumPeer/i;
/** Whoever ends all of Java ends it, too. */
const ofJava = /\b(?:pkill|killall)\b.*\bjava\b|taskkill.*\bjava(?:\.exe)?\b/i;
const looksForPort = /\b(?:lsof|netstat|ss|findstr|fuser)\b.*?(?::|\s|=|")(\d{2,5})(?:\/tcp)?(?![\w.])/;
const server = /^(?:QuorumPeerMain|ZooKeeperServerMain)$/;
/** Of the AdminServer from 3.5, and for clients. */
const ownPorts: ReadonlySet<number> = new Set([8080, 2181]);

const silent = /Error contacting service|ConnectionLoss|Connection refused|\(CONNECTING\)|not currently serving/i;
/** It runs, or somebody starts it: by its own script, as a service, or as a container. */
const isUp =
  /\.\.\. ?STARTED\s*$|^\s*\d+ QuorumPeerMain|^Mode: |\bstart-foreground\b|\b(?:re)?start \S*(?:zoo|zk)|(?:zoo|zk)\S* (?:re)?start\b/;
/** Nobody types more of them; of a broken text the last count. */
const mostKills = 20;
/** No command is longer. */
const longest = 400;

/** Those after which the same terminal shows that nobody answers, and no other start. */
export function readManualKills(document: Document): ManualKill[] {
  if (!/kill|fuser/i.test(document.text)) return [];
  const servers = new Set(readProcessList(document).flatMap(({ pid, name }) => (server.test(name) ? [pid] : [])));
  const { lines } = document;
  const commands = lines.flatMap((line, at) => (line.length <= longest && kills.test(line) ? [{ line, at }] : []));
  return commands.slice(-mostKills).flatMap(({ line, at }): ManualKill[] => {
    const host = document.hostAt(at);
    // Others may lead since.
    const below = lines.filter((_, other) => other > at && document.hostAt(other) === host);
    if (below.some((one) => isUp.test(one)) || !below.some((one) => silent.test(one))) return [];
    const above = lines.slice(0, at);
    const { port, holders } = lookedFor(line, above);
    const named = numbersIn(line).find((one) => servers.has(one));
    const isByPort = looksForPort.test(line);
    const pid = named ?? (isByPort ? holders.find((one) => servers.has(one)) : undefined);
    // Where nothing shows who holds a port, it is who is known to run there.
    const isOwn = ofJava.test(line) || (isByPort && holders.length === 0 && ownPorts.has(port ?? 0));
    if (pid === undefined && !ofName.test(line) && !(isOwn && above.some((one) => isUp.test(one)))) return [];
    const isWanted = isByPort || (pid !== undefined && holders.includes(pid));
    const evidence = document.evidenceAt(at);
    const sid = host === "" ? undefined : sidFromName(host, false);
    return [{ sid, pid: pid ?? null, port: isWanted ? port : null, evidence }];
  });
}

function numbersIn(line: string): readonly string[] {
  return line.match(/(?<![\w.:])\d{2,7}(?![\w.:])/g) ?? [];
}

/** Whose holder was looked for, by the command itself or the last one above it, and the numbers that were shown then. */
function lookedFor(line: string, above: readonly string[]): { port: number | null; holders: readonly string[] } {
  const asked = looksForPort.exec(line)?.[1];
  const from = above.findLastIndex((one) => {
    const port = looksForPort.exec(one)?.[1];
    return port !== undefined && (asked ?? port) === port;
  });
  const port = asked ?? looksForPort.exec(above[from] ?? "")?.[1];
  return {
    port: port === undefined ? null : Number(port),
    holders: from < 0 ? [] : above.slice(from + 1).flatMap(numbersIn),
  };
}
