import { translateOsMessages } from "../../../logs/os-messages.ts";
import type { Evidence } from "../../model/finding.ts";
import type { FailedStartCause } from "../../model/finding-types/startup.ts";
import type { Document } from "../pasted-text/document.ts";

export interface FailedStartCommand {
  readonly why: FailedStartCause;
  readonly script: string;
  /** What the user should have typed, such as `zkServer.sh start`. */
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
/** From cmd.exe. */
const pathNotFound =
  /^(?:The filename, directory name, or volume label syntax is incorrect|The system cannot find the (?:path|file) specified)[.。]?$/;
/** From cmd.exe and PowerShell. */
const commandNotFound = /is not recognized as (?:an internal or external command|(?:the|a) name of a cmdlet)/;
const serverStarted = /\.\.\. ?STARTED\s*$|\bQuorumPeerMain\b|^Mode: |\b(?:INFO|WARN|ERROR)\b|\[zk: /;
const maxLinesAbove = 4;

export function readFailedStartCommands(document: Document): FailedStartCommand[] {
  if (!script.test(document.text)) return [];
  const rawLines = document.lines;
  const lines = rawLines.map((line) => translateOsMessages(line).trim());
  const last = lines.findLastIndex((line) => serverStarted.test(line));
  return lines.flatMap((line, at): FailedStartCommand[] => {
    const why = at < last ? undefined : parseFailure(line);
    if (!why) return [];
    // Windows' "path not found" error does not name the script, so search the lines above.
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
