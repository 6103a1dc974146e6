import { sidFromName } from "../../../logs/sid-from-name.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";
import { readProcessList } from "./process-lists.ts";

export interface ManualKill {
  readonly sid: number | undefined;
  readonly pid: string | null;
  readonly port: number | null;
  readonly evidence: Evidence;
}

/** Skips signals that do not end a JVM: 0, QUIT, STOP and CONT. */
const killCommand =
  /(?:^|[\s;&|(])(?:kill|pkill|killall|taskkill)(?:\.exe)? +(?!-(?:s +)?(?:SIG)?(?:[03l]|1[89]|QUIT|STOP|CONT)\b)\S|(?:^|[\s;&|])fuser +-\w*k/i;
const namesZooKeeper = /zookeeper|QuorumPeer/i;
const killsAllJava = /\b(?:pkill|killall)\b.*\bjava\b|taskkill.*\bjava(?:\.exe)?\b/i;
const portLookup = /\b(?:lsof|netstat|ss|findstr|fuser)\b.*?(?::|\s|=|")(\d{2,5})(?:\/tcp)?(?![\w.])/;
const serverClass = /^(?:QuorumPeerMain|ZooKeeperServerMain)$/;
/** The defaults for the AdminServer (since 3.5) and for clients. */
const serverPorts: ReadonlySet<number> = new Set([8080, 2181]);

const noResponse = /Error contacting service|ConnectionLoss|Connection refused|\(CONNECTING\)|not currently serving/i;
const serverStarted =
  /\.\.\. ?STARTED\s*$|^\s*\d+ QuorumPeerMain|^Mode: |\bstart-foreground\b|\b(?:re)?start \S*(?:zoo|zk)|(?:zoo|zk)\S* (?:re)?start\b/;
/** Older commands are skipped to save time. */
const maxKills = 20;
const maxCommandLength = 400;

/** A kill counts only if later lines show that the server stopped responding and was not restarted. */
export function readManualKills(document: Document): ManualKill[] {
  if (!/kill|fuser/i.test(document.text)) return [];
  const servers = new Set(readProcessList(document).flatMap(({ pid, name }) => (serverClass.test(name) ? [pid] : [])));
  const { lines } = document;
  const commands = lines.flatMap((line, at) =>
    line.length <= maxCommandLength && killCommand.test(line) ? [{ line, at }] : [],
  );
  return commands.slice(-maxKills).flatMap(({ line, at }): ManualKill[] => {
    const host = document.hostAt(at);
    const below = lines.filter((_, other) => other > at && document.hostAt(other) === host);
    if (below.some((one) => serverStarted.test(one)) || !below.some((one) => noResponse.test(one))) return [];
    const above = lines.slice(0, at);
    const { port, holders } = findPortLookup(line, above);
    const named = numbersIn(line).find((one) => servers.has(one));
    const isByPort = portLookup.test(line);
    const pid = named ?? (isByPort ? holders.find((one) => servers.has(one)) : undefined);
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
 * Users often run `lsof -i:2181` before `kill`. `holders` are the numbers printed after it, which may be process ids.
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
