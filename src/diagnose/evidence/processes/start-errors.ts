import { translateOsMessages } from "../../../logs/os-messages.ts";
import { failurePatterns } from "../../../logs/patterns/failures.ts";
import type { Evidence } from "../../model/finding.ts";
import type { FailedStartCause } from "../../model/finding-types/process-problems.ts";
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

/** After an error in a file that the start script sources, Bash still starts the server, but without its settings. */

export interface EnvScriptError {
  readonly path: string;
  readonly reason: string;
  readonly evidence: Evidence;
}

const shellError =
  /(?:^|[\s|])((?:\/|\.\.?\/)?[^\s:|]*(?:\.env|env\.sh|\/etc\/(?:default|sysconfig)\/[^\s:]+|profile|\.bashrc)): line \d+: (\S.*)$/;
/** Such a message below a shell error shows that the start continued. */
const startContinues =
  /JMX enabled by default|^.{0,80}Using config: |Starting zookeeper \.\.\.(?!.*FAILED)|Reading configuration from: /;

export function readEnvScriptErrors(document: Document): EnvScriptError[] {
  if (!/env|profile|bashrc|\/etc\//.test(document.text)) return [];
  const { lines } = document;
  const last = lines.findLastIndex((line) => startContinues.test(line));
  return lines.slice(0, Math.max(last, 0)).flatMap((line, at) => {
    const [, path, reason = ""] = shellError.exec(translateOsMessages(line)) ?? [];
    const evidence = document.evidenceAt(at);
    return path === undefined ? [] : [{ path, reason, evidence }];
  });
}

/** Java cannot find ZooKeeper, because the start script was written for another image. */

export interface ImageMismatch {
  readonly file: string;
  /** "" if the text does not show it. */
  readonly image: string;
  /** The ZooKeeper path after `-cp`, or "". */
  readonly path: string;
}

const mainClassMissing =
  /main class \S*(?:QuorumPeerMain|ZooKeeperServerMain)|加载主类 ?\S*(?:QuorumPeerMain|ZooKeeperServerMain)/;
const mentionsContainer =
  /\b(?:kubectl|oc|docker|podman|nerdctl|crictl) (?:\S+ )*(?:logs|run|compose|get|describe|exec|start)\b|\bdocker-compose\b|^[\w.-]+ +\| |CrashLoopBackOff|\bkind: (?:StatefulSet|Deployment|Pod)\b|docker-entrypoint/m;
/** The source package fails with the same "main class not found" error. */
const sourceRelease = /apache-zookeeper-\d+(?:\.\d+)+(?:-\w+)?(?<!-bin)(?:\.tar\.gz|\/)/;

export function readImageMismatches({ file, text }: Document): ImageMismatch[] {
  if (!mainClassMissing.test(text) || !mentionsContainer.test(text) || sourceRelease.test(text)) return [];
  const image =
    /(?<![\w./-])((?:[\w.-]+(?::\d+)?\/)*[\w.-]*(?:zookeeper|zk|kafka)[\w.-]*:v?\d[\w.-]*)/.exec(text)?.[1] ?? "";
  const path = /(?:-cp|-classpath|CLASSPATH=)\s*['"]?([^\s'":]*(?:zookeeper|kafka)[^\s'":/]*)/.exec(text)?.[1] ?? "";
  return [{ file, image, path }];
}

export interface StackTrace {
  /** The innermost exception. */
  readonly evidence: Evidence;
  /** "untold" if the text does not show where it was thrown. */
  readonly from: "start" | "elsewhere" | "untold";
  /** The Compose prefix of its lines names a ZooKeeper container. */
  readonly isInServerContainer: boolean;
}

const exceptionLine = /^\s*(?:Caused by: |Exception in thread "[^"]*" )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;
/** These are assumed to come from a starting server, even without a stack trace. */
const startupException =
  /DatadirException|QuorumPeerConfig[$.]ConfigException|data directory|\bmyid file is missing|not in the peer list|No snapshot found|SSL isn't supported/;
const frame = /^\s*at |^\s*\.\.\. \d+ more/;
/** An exception that is thrown elsewhere may not stop the server. */
const startupFrame =
  /\bat org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeerMain|ZooKeeperServerMain|quorum\.QuorumPeer\.start)\b/;
const journalPrefix = /^\S.{0,80}? [\w@.-]+\[\d+\]: (?=\S)/;
const composePrefix = /^([\w.-]+) +\| ?/;
const serverContainer = /(?:^|[_.-])(?:zk|zoo|zookeeper)[_.-]?\d*(?:[_.-]\d+)?$/i;
const logLine = /\b(?:INFO|WARN|ERROR|DEBUG|FATAL)\b|\d:\d\d:\d\d/;
const systemdLine = /\bsystemd\[\d+\]: /;

export function readStackTraces(document: Document): StackTrace[] {
  if (!/Exception|Error/.test(document.text)) return [];
  const found: StackTrace[] = [];
  /** The trace that the next line may continue. */
  let open: StackTrace | undefined;
  for (const { at, line, above, isInServerContainer } of linesOfServers(document)) {
    if (frame.test(line)) {
      if (open) open = { ...open, from: open.from === "start" || startupFrame.test(line) ? "start" : "elsewhere" };
      continue;
    }
    const exception = exceptionLine.exec(line)?.[1]?.trim();
    if (exception === undefined) {
      if (open) found.push(open);
      open = undefined;
    } else if (open || !belongsToLogMessage(above)) {
      const evidence = document.evidenceAt(at, exception);
      const from = open?.from ?? (startupException.test(evidence.text) ? "start" : "untold");
      open = { from, evidence, isInServerContainer };
    }
  }
  return open ? [...found, open] : found;
}

/** Removes line prefixes, and skips other containers, whose exceptions say nothing about the servers. */
function* linesOfServers({ lines }: Document) {
  let above = "";
  for (const [at, whole] of lines.entries()) {
    const container = composePrefix.exec(whole)?.[1];
    const text = whole.replace(composePrefix, "");
    if (container === undefined || serverContainer.test(container))
      yield { at, line: text.replace(journalPrefix, ""), above, isInServerContainer: container !== undefined };
    above = text;
  }
}

function belongsToLogMessage(line: string): boolean {
  if (systemdLine.test(line)) return false;
  return (
    logLine.test(line) ||
    frame.test(line) ||
    exceptionLine.test(line) ||
    failurePatterns.some(({ parse }) => parse(line.trim(), ""))
  );
}
