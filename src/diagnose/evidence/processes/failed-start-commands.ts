/**
 * Finds failed attempts to run a script such as zkServer.sh or zkCli.sh, for example with a wrong path or missing
 * arguments.
 */

import { translateOsMessages } from "../../../logs/os-messages.ts";
import type { Evidence } from "../../model/finding.ts";
import type { FailedStartCause } from "../../model/finding-types/process-problems.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface FailedStartCommand {
  readonly why: FailedStartCause;
  /** The name of the start script that the user tried to run, such as `zkServer.sh`, without its folder. */
  readonly script: string;
  /** The command that the user should have typed, such as `zkServer.sh start`. */
  readonly call: string;
  readonly evidence: Evidence;
}

const script =
  /(?:^|[\s\\/'"‘“>])((?:zk(?:Server|Cli)|(?:zookeeper|kafka)-server-start)(?:\.(?:sh|cmd|bat))?)(?![\w-])/i;
const requiredArguments: readonly (readonly [RegExp, string])[] = [
  [/^zkServer/i, "start"],
  [/^zkCli/i, "-server HOST:2181"],
  [/^zookeeper/i, "config/zookeeper.properties"],
  [/^kafka/i, "config/server.properties"],
];
const usage = /^\s*(?:usage|用法) ?[:：]/i;
/** The messages of cmd.exe for a wrong path. */
const pathNotFound =
  /^(?:The filename, directory name, or volume label syntax is incorrect|The system cannot find the (?:path|file) specified)[.。]?$/;
/** The messages of cmd.exe and PowerShell for an unknown command. */
const commandNotFound = /is not recognized as (?:an internal or external command|(?:the|a) name of a cmdlet)/;
/** Matches output which shows that a server or client did start. */
const serverStarted = /\.\.\. ?STARTED\s*$|\bQuorumPeerMain\b|^Mode: |\b(?:INFO|WARN|ERROR)\b|\[zk: /;
/** How many lines to search backwards from a Windows "path not found" error for the failed command. */
const maxLinesAbove = 4;

export function readFailedStartCommands(document: Document): FailedStartCommand[] {
  if (!script.test(document.text)) return [];
  const rawLines = document.lines;
  const lines = rawLines.map((line) => translateOsMessages(line).trim());
  const last = lines.findLastIndex((line) => serverStarted.test(line));
  return lines.flatMap((line, at): FailedStartCommand[] => {
    const why = at < last ? undefined : parseFailure(line);
    if (!why) return [];
    // Find out which script, such as zkServer.cmd, the user tried to run. Windows' "path not found" error does not name
    // the script, so for that error search the lines above.
    const above =
      why === "path"
        ? lines
            .slice(Math.max(0, at - maxLinesAbove), at)
            .filter(Boolean)
            .reverse()
        : [line];
    const called = above.flatMap((one) => script.exec(one)?.[1] ?? [])[0];
    const evidence = document.evidenceAt(at);
    if (!called) return [];
    return [
      {
        why,
        script: called,
        call: `${called} ${requiredArguments.find(([name]) => name.test(called))?.[1]}`,
        evidence,
      },
    ];
  });
}

function parseFailure(line: string): FailedStartCause | undefined {
  if (usage.test(line)) return "usage";
  if (pathNotFound.test(line)) return "path";
  return commandNotFound.test(line) ? "unknown" : undefined;
}
