/** Finds servers that a user killed in a terminal session, for example to free a port, and did not restart. */

import { sidFromName } from "../../../logs/sid-from-name.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { readProcessList } from "./process-lists.ts";

export interface ManualKill {
  readonly sid: number | undefined;
  /** The id of the killed process, or null if it is not shown. */
  readonly pid: string | null;
  readonly port: number | null;
  readonly evidence: Evidence;
}

/** Matches a command that kills a process. Skips signals that do not end a JVM: 0, QUIT, STOP and CONT. */
const killCommand =
  /(?:^|[\s;&|(])(?:kill|pkill|killall|taskkill)(?:\.exe)? +(?!-(?:s +)?(?:SIG)?(?:[03l]|1[89]|QUIT|STOP|CONT)\b)\S|(?:^|[\s;&|])fuser +-\w*k/i;
const namesZooKeeper = /zookeeper|QuorumPeer/i;
/** Matches a command that kills all Java processes, and therefore the server too. */
const killsAllJava = /\b(?:pkill|killall)\b.*\bjava\b|taskkill.*\bjava(?:\.exe)?\b/i;
const portLookup = /\b(?:lsof|netstat|ss|findstr|fuser)\b.*?(?::|\s|=|")(\d{2,5})(?:\/tcp)?(?![\w.])/;
const serverClass = /^(?:QuorumPeerMain|ZooKeeperServerMain)$/;
/** ZooKeeper's default ports: 8080 for the AdminServer (since 3.5) and 2181 for clients. */
const serverPorts: ReadonlySet<number> = new Set([8080, 2181]);

const noResponse = /Error contacting service|ConnectionLoss|Connection refused|\(CONNECTING\)|not currently serving/i;
/** Matches a running server, or a command that starts one: by script, as a service or as a container. */
const serverStarted =
  /\.\.\. ?STARTED\s*$|^\s*\d+ QuorumPeerMain|^Mode: |\bstart-foreground\b|\b(?:re)?start \S*(?:zoo|zk)|(?:zoo|zk)\S* (?:re)?start\b/;
/** Maximum number of `kill` commands to examine in a terminal session. Older ones are skipped to save time. */
const maxKills = 20;
const maxCommandLength = 400;

/**
 * Finds servers that the user killed in a pasted terminal session, for example with `kill`. A kill counts only if later
 * lines show that the server stopped responding and was not restarted.
 */
export function readManualKills(document: Document): ManualKill[] {
  if (!/kill|fuser/i.test(document.text)) return [];
  const servers = new Set(readProcessList(document).flatMap(({ pid, name }) => (serverClass.test(name) ? [pid] : [])));
  const { lines } = document;
  const commands = lines.flatMap((line, at) =>
    line.length <= maxCommandLength && killCommand.test(line) ? [{ line, at }] : [],
  );
  return commands.slice(-maxKills).flatMap(({ line, at }): ManualKill[] => {
    const host = document.hostAt(at);
    // Take the terminal lines after the kill command, to see what happened to the server. Skip the lines from other
    // hosts, because they are about other servers.
    const below = lines.filter((_, other) => other > at && document.hostAt(other) === host);
    if (below.some((one) => serverStarted.test(one)) || !below.some((one) => noResponse.test(one))) return [];
    const above = lines.slice(0, at);
    const { port, holders } = findPortLookup(line, above);
    const named = numbersIn(line).find((one) => servers.has(one));
    const isByPort = portLookup.test(line);
    const pid = named ?? (isByPort ? holders.find((one) => servers.has(one)) : undefined);
    // Whether the kill command targets all Java processes, or any process on a default ZooKeeper port.
    const mayHitServer = killsAllJava.test(line) || (isByPort && holders.length === 0 && serverPorts.has(port ?? 0));
    if (
      pid === undefined &&
      !namesZooKeeper.test(line) &&
      !(mayHitServer && above.some((one) => serverStarted.test(one)))
    )
      return [];
    const isPortRelevant = isByPort || (pid !== undefined && holders.includes(pid));
    const evidence = document.evidenceAt(at);
    const sid = host === "" ? undefined : sidFromName(host, false);
    return [{ sid, pid: pid ?? null, port: isPortRelevant ? port : null, evidence }];
  });
}

function numbersIn(line: string): readonly string[] {
  return line.match(/(?<![\w.:])\d{2,7}(?![\w.:])/g) ?? [];
}

/**
 * Works out which port a user wanted to free with a `kill` command. Users often run a command such as `lsof -i:2181`
 * first. Returns the port, and the numbers printed after that command, which may be process ids.
 */
function findPortLookup(line: string, above: readonly string[]): { port: number | null; holders: readonly string[] } {
  const portInCommand = portLookup.exec(line)?.[1];
  const from = above.findLastIndex((one) => {
    const port = portLookup.exec(one)?.[1];
    return port !== undefined && (portInCommand ?? port) === port;
  });
  const port = portInCommand ?? portLookup.exec(above[from] ?? "")?.[1];
  return {
    port: port === undefined ? null : Number(port),
    holders: from < 0 ? [] : above.slice(from + 1).flatMap(numbersIn),
  };
}
