/** Says why a server process exited. Repeated exits with the same error share one finding. */

import type { ProcessEnd, ProcessStart, ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../facts/facts.ts";
import type { Evidence, Finding } from "../model/finding.ts";
import type { ExitCause } from "../model/finding-types/process-problems.ts";
import { unknownSid } from "../model/member.ts";
import {
  classifyBindError,
  classifyDiskError,
  exceptionMessageOf,
  isDataError,
  isPortError,
  isUnreadableDataError,
} from "../parse/java-errors.ts";
import { classifyAbort, classifySettingError } from "../parse/startup-errors.ts";
import { fullTextOf, notInPeerList } from "./startup-failures.ts";
import { findDetachedDiskError, toDatabaseFinding, toDiskFinding } from "./storage-failures.ts";

/** Exceptions that any program might throw, not only a ZooKeeper server. */
const unrelatedExceptions =
  /\b(?:Connect|Socket\w*|NoRouteToHost|EOF|Keeper|Interrupted|ClosedChannel)Exception\b|KeeperErrorCode|^(?!javax?\.|sun\.|org\.apache\.(?:zookeeper|jute)\.|org\.eclipse\.jetty\.|io\.(?:netty|prometheus)\.)/;

/** Reads a stack trace that was pasted without its log as the reason why a server failed to start. */
export function classifyStackTraces(facts: Facts): Finding[] {
  const isDown = facts.kills.length > 0 || facts.answers.some(({ mode }) => mode === "not-serving");
  return facts.thrown
    .filter(
      ({ from, evidence }) =>
        from === "start" || (from === "untold" && isDown && !unrelatedExceptions.test(evidence.text)),
    )
    .map(({ evidence }) => exitFindingFromException(evidence, evidence.text, facts));
}

function streamsWithStartupFinding({ tallies }: Facts): Set<number> {
  const byMain = tallies.of("aborted").filter((tally) => notInPeerList.test(fullTextOf(tally)));
  const known = tallies.of("myid-missing", "myid-not-number", "database", "not-in-list", "cannot-listen");
  return new Set([...byMain, ...known].map(({ stream }) => stream));
}

/** A server that crashes on startup is restarted within seconds. Longer gaps suggest a liveness probe. */
const minProbeIntervalMs = 20_000;

export const minExits = 3;

const installationProblems = ["jars", "old-java"] as const;

const bugExceptions =
  /\b(?:NullPointer|BufferUnderflow|BufferOverflow|(?:Array|String)?IndexOutOfBounds|ClassCast|ConcurrentModification|NegativeArraySize)Exception\b|\bAssertionError\b/;

/** As in `grep: conf/zoo.cfg: No such file or directory`. */
const missingConfig = /(?<![^\s'"‘])([^\s'"‘]+\.(?:cfg|properties))['"’]?: No such file or directory$/;

const missingConfigExits: ReadonlySet<string> = new Set(["script-failed", "invalid-config"]);

const exitsReportedElsewhere: ReadonlySet<string> = new Set(["database", "not-in-list", "listener-left"]);

const genericExits: ReadonlySet<string> = new Set(["invalid-config", "aborted", ""]);

const exitsWithoutReason: ReadonlySet<string> = new Set(["cannot-go-on", "aborted"]);

export function classifyExits(facts: Facts): Finding[] {
  const diagnosed = streamsWithStartupFinding(facts);
  const isReported = ({ signature }: ProcessEnd, stream: number) =>
    exitsReportedElsewhere.has(signature) || (diagnosed.has(stream) && genericExits.has(signature));
  return facts.lives.flatMap((lives) =>
    [...lives.ends.values()].flatMap((end) =>
      isReported(end, lives.stream) ? [] : [toExitFinding(lives, end, facts)],
    ),
  );
}

function toExitFinding(lives: ProcessTracker, end: ProcessEnd, facts: Facts): Finding {
  const finding = { ...classifyExit(lives, end, facts), count: end.seen.count };
  if (end.isSurvived && finding.kind === "ended" && end.seen.count < minExits)
    return { ...finding, thread: true, severity: "note", past: true };
  return end.isResolved && end.seen.count < minExits ? { ...finding, severity: "warning" } : finding;
}

function exitFindingFromException(said: Evidence, reason: string, facts: Facts): Finding {
  const end = {
    seen: singleOccurrence(said),
    signature: "aborted",
    errorLine: said,
    reason,
    code: null,
    isResolved: false,
  };
  return classifyExit({ sid: unknownSid, stream: unknownSid }, end, facts);
}

const mainThread = /^Thread Thread\[(?:#\d+,)?main,/;

function classifyExit(lives: Pick<ProcessTracker, "sid" | "stream">, end: ProcessEnd, facts: Facts): Finding {
  const isStart = end.signature === "thread-died" && mainThread.test(end.errorLine?.text ?? "");
  return classifyExitCause(lives, isStart ? { ...end, signature: "aborted" } : end, facts);
}

function classifyExitCause(lives: Pick<ProcessTracker, "sid" | "stream">, end: ProcessEnd, facts: Facts): Finding {
  const { sid } = lives;
  const lastError = end.errorLine
    ? {
        errorLine: end.errorLine,
        reason: end.reason ?? (exitsWithoutReason.has(end.signature) ? findDetachedDiskError(end.seen, facts) : null),
      }
    : lastErrorOf(lives, facts);
  const said = lastError.errorLine?.text ?? "";
  const reason = lastError.reason ?? said;
  const seen = end.errorLine || !lastError.errorLine ? [end.seen] : [singleOccurrence(lastError.errorLine), end.seen];
  const text = exceptionMessageOf(reason);
  // The JVM could not open the port of a Java agent, such as JMX, so ZooKeeper never started.
  if (end.signature === "no-jvm" && /BindException|Port already in use/.test(reason)) {
    return findingFromLogs("error", [sid], seen, { kind: "aborted", reason: text, problem: "agent-port" });
  }
  if (isOutOfMemory(reason)) return findingFromLogs("error", [sid], seen, { kind: "out-of-memory", reason: text });
  const problem = end.signature === "invalid-config" ? undefined : classifyDiskError(reason);
  if (problem) {
    const isUnreadable = end.signature === "aborted" && isUnreadableDataError(reason);
    return toDiskFinding([sid], seen, reason, isUnreadable ? "unreadable" : problem, survivesThread(lives, end, facts));
  }
  if (/key ?store|trust ?store|KeyManager|TrustManager|SSLContext/i.test(`${said} ${reason}`)) {
    return findingFromLogs("error", [sid], seen, { kind: "key-store", reason: text });
  }
  if (
    /AdminServer/.test(said) ||
    /BindException|Failed to bind|already allocated|Ports are not available|Could not start ZK at requested port/.test(
      reason,
    ) ||
    (isPortError(reason) && classifyBindError(reason) === "denied")
  ) {
    const port = /AdminServer/.test(said) ? "admin" : /MetricsProvider/.test(said) ? "metrics" : "client";
    const detail = bindDetail(port, `${reason} ${said}`);
    const address = detail.address || (port === "client" ? clientAddressOf(lives, facts) : "");
    return findingFromLogs("error", [sid], seen, { ...detail, address });
  }
  const missingFile = missingConfigExits.has(end.signature) ? missingConfig.exec(reason)?.[1] : undefined;
  if (missingFile) {
    return findingFromLogs("error", [sid], seen, {
      ...{ kind: "invalid-config", reason: `${missingFile} file is missing`, problem: "no-file" },
    });
  }
  if (end.signature === "invalid-config") {
    return findingFromLogs("error", [sid], seen, {
      kind: "invalid-config",
      reason: text,
      problem: classifySettingError(text),
    });
  }
  // A standalone server that cannot load its data logs only the exception (ZooKeeperServer.loadData). A follower exits
  // with a "packet-error" if it cannot truncate its transaction log.
  const isStartupError = end.signature === "aborted" || end.signature === "packet-error";
  if (isStartupError && isDataError(`${said} ${reason}`))
    return toDatabaseFinding(lives, seen, { said: `${said} ${reason}`, reason }, facts);
  if (end.signature === "aborted" || end.signature === "no-jvm" || end.signature === "script-failed") {
    const program = findPidOwner(reason, facts);
    const problem = classifyAbort(reason);
    const unfit = facts.unfitImages.find(({ file }) => seen.some(({ first }) => first.file === file));
    const detail = {
      kind: "aborted",
      reason: text,
      problem,
      ...(problem === "sources" && unfit && { unfit: { image: unfit.image, path: unfit.path } }),
      ...(program && { program }),
    } as const;
    return findingFromLogs("error", [sid], seen, detail);
  }
  const thread = end.signature === "thread-died" && end.code === null;
  const why = lastError.reason === null ? null : text;
  return findingFromLogs("error", [sid], seen, {
    ...{
      kind: "ended",
      code: end.code,
      said: lastError.errorLine?.text ?? null,
      reason: why,
      thread,
      flaw: classifyKnownCause(reason),
    },
  });
}

/** For "already running as process N" from `zkServer.sh`, returns the name of process N unless it is ZooKeeper. */
function findPidOwner(reason: string, { programs }: Facts): string | undefined {
  const pid = /already running as process (\d+)/.exec(reason)?.[1];
  const name = programs.findLast((one) => one.pid === pid)?.name;
  return name === undefined || /^(?:QuorumPeerMain|ZooKeeperServerMain)$/.test(name) ? undefined : name;
}

function classifyKnownCause(reason: string): ExitCause | null {
  if (/ but next pending txn /.test(reason)) return "out-of-step";
  return (
    installationProblems.find((one) => one === classifyAbort(reason)) ?? (bugExceptions.test(reason) ? "bug" : null)
  );
}

const minSurvivalMs = 3000;

function survivesThread({ stream }: Pick<ProcessTracker, "stream">, { seen }: ProcessEnd, { logs }: Facts): boolean {
  const endMs = seen.last.ms ?? 0;
  return logs.some(
    (log) =>
      log.stream === stream &&
      log.state !== undefined &&
      !log.exit &&
      log.until - endMs > minSurvivalMs &&
      (log.start?.ms ?? 0) < endMs,
  );
}

function clientAddressOf({ stream }: Pick<ProcessTracker, "stream">, { tallies }: Facts): string {
  const last = tallies.of("client-port").findLast((one) => one.stream === stream)?.last.text ?? "";
  return /binding to port (\S+)/.exec(last)?.[1] ?? "";
}

function bindDetail(port: "admin" | "metrics" | "client", reason: string) {
  const [, adminPort] = /AdminServer on address .*?port (\d+)/.exec(reason) ?? [];
  const address =
    adminPort ?? /(?:Failed to bind to|address|Bind for|listen tcp) (\/?[\w.:[\]-]*:\d+)/.exec(reason)?.[1] ?? "";
  const why = classifyBindError(reason);
  // "listen tcp" comes from Docker, so the address is not from ZooKeeper's configuration.
  if (why === "denied" && /listen tcp/.test(reason))
    return { kind: "cannot-bind", port, address: "", inUse: false, why } as const;
  return { kind: "cannot-bind", port, address, inUse: why === "in-use", why } as const;
}

function isOutOfMemory(reason: string): boolean {
  return /OutOfMemoryError|insufficient memory|Could not reserve enough space|pthread_create failed/.test(reason);
}

/** For an exit that names no cause. If several errors were logged together, returns the first. */
function lastErrorOf(
  { stream }: Pick<ProcessTracker, "stream">,
  { logs }: Facts,
): { errorLine: Evidence | null; reason: string | null } {
  const own = logs.find((log) => log.stream === stream);
  return own?.lastErrors[0] ?? { errorLine: null, reason: null };
}

export function isRepeatedlyStopped({ restarts }: ProcessTracker): boolean {
  return startIntervals(restarts).filter((gap) => gap >= minProbeIntervalMs).length >= minExits;
}

function startIntervals(starts: readonly ProcessStart[]): number[] {
  return starts.slice(1).map(({ evidence }, at) => (evidence.ms ?? 0) - (starts[at]?.evidence.ms ?? 0));
}
