/** Commands that were to start a server, or a client, and started nothing, as a terminal shows them. */

import { translateOsMessages } from "../../../logs/os-messages/chinese.ts";
import type { Evidence } from "../../model/finding.ts";
import type { FailedStartCause } from "../../model/findings/processes.ts";
import type { Document } from "../document/document.ts";

export interface FailedStartCommand {
  readonly why: FailedStartCause;
  /** As it was called, without its folder. */
  readonly script: string;
  /** With what it must be told. */
  readonly call: string;
  readonly evidence: Evidence;
}

const script =
  /(?:^|[\s\\/'"‘“>])((?:zk(?:Server|Cli)|(?:zookeeper|kafka)-server-start)(?:\.(?:sh|cmd|bat))?)(?![\w-])/i;
const told: readonly (readonly [RegExp, string])[] = [
  [/^zkServer/i, "start"],
  [/^zkCli/i, "-server HOST:2181"],
  [/^zookeeper/i, "config/zookeeper.properties"],
  [/^kafka/i, "config/server.properties"],
];
const usage = /^\s*(?:usage|用法) ?[:：]/i;
/** What cmd says of a path, in its language. */
const noPath =
  /^(?:The filename, directory name, or volume label syntax is incorrect|The system cannot find the (?:path|file) specified)[.。]?$/;
/** Of a command, as PowerShell does. */
const noCommand = /is not recognized as (?:an internal or external command|(?:the|a) name of a cmdlet)/;
/** Somebody started it after all. */
const isUp = /\.\.\. ?STARTED\s*$|\bQuorumPeerMain\b|^Mode: |\b(?:INFO|WARN|ERROR)\b|\[zk: /;
/** So many lines above the complaint the command stands at most: scripts say first what they use. */
const near = 4;

export function readFailedStartCommands(document: Document): FailedStartCommand[] {
  if (!script.test(document.text)) return [];
  const written = document.lines;
  const lines = written.map((line) => translateOsMessages(line).trim());
  const last = lines.findLastIndex((line) => isUp.test(line));
  return lines.flatMap((line, at): FailedStartCommand[] => {
    const why = at < last ? undefined : whyIn(line);
    if (!why) return [];
    // A usage, and a command that is not known, name it themselves.
    const above =
      why === "path"
        ? lines
            .slice(Math.max(0, at - near), at)
            .filter(Boolean)
            .reverse()
        : [line];
    const called = above.flatMap((one) => script.exec(one)?.[1] ?? [])[0];
    const evidence = document.evidenceAt(at);
    if (!called) return [];
    return [{ why, script: called, call: `${called} ${told.find(([name]) => name.test(called))?.[1]}`, evidence }];
  });
}

function whyIn(line: string): FailedStartCause | undefined {
  if (usage.test(line)) return "usage";
  if (noPath.test(line)) return "path";
  return noCommand.test(line) ? "unknown" : undefined;
}
