/** Processes that end, by themselves or not: each end is told, whether or not its cause is one that is known here. */

import { sidsOf } from "../trace/cluster/sids.ts";
import { databaseFinding } from "./database-finding.ts";
import { diskFinding } from "./disk.ts";
import type { End, Lives, Start } from "./evidence/server-log/process-tracker.ts";
import { type Case, found, once } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import type { Flaw } from "./model/findings/processes.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { unnamed } from "./model/server-id.ts";
import { diskProblem, isOfData, isOfPort, isUnreadable, messageOf } from "./parse/java-errors.ts";
import { abortProblem, settingProblem } from "./parse/startup-errors.ts";

/** Whoever stops a process that seems ill leaves it at least so long between two starts, in ms; and does so again. */
const shortestMs = 20_000;
const manyEnds = 3;
/** So many ends that come sooner are worth a note: a person who tries something starts a server less often. */
const notedEnds = 6;

const misfits = ["jars", "old-java"] as const;
/** What only a fault of the program throws: there is nothing that a user could mend. */
const bugs =
  /\b(?:NullPointer|BufferUnderflow|BufferOverflow|(?:Array|String)?IndexOutOfBounds|ClassCast|ConcurrentModification|NegativeArraySize)Exception\b|\bAssertionError\b/;

/** A configuration that a script does not find. */
const lackingFile = /(?<![^\s'"‘])([^\s'"‘]+\.(?:cfg|properties))['"’]?: No such file or directory$/;
/** What ends for want of one: the script, or the server that it starts all the same. */
const ofConfig: ReadonlySet<string> = new Set(["script-failed", "invalid-config"]);

/** Ends that `starting.ts` tells, by the line that goes before; and those that it may tell. */
const toldElsewhere: ReadonlySet<string> = new Set(["database", "not-in-list", "listener-left"]);
const ofStarting: ReadonlySet<string> = new Set(["invalid-config", "aborted", ""]);
/** Only the exception below says why. */
const unspoken: ReadonlySet<string> = new Set(["cannot-go-on", "aborted"]);

/** @param told streams of processes of which something else says why they do not start */
export function processFindings(about: Case, told: ReadonlySet<number>): Finding[] {
  const isTold = ({ signature }: End, stream: number) =>
    toldElsewhere.has(signature) || (told.has(stream) && ofStarting.has(signature));
  const ended = about.lives.flatMap((lives) =>
    [...lives.ends.values()].flatMap((end) => (isTold(end, lives.stream) ? [] : [endFinding(lives, end, about)])),
  );
  return [...ended, ...stoppedFindings(about)];
}

function endFinding(lives: Lives, end: End, about: Case): Finding {
  const finding = { ...detailOf(lives, end, about), count: end.seen.count };
  // What came once or twice, and is over, is less than what goes on.
  return end.isHealed && end.seen.count < manyEnds ? { ...finding, severity: "warning" } : finding;
}

/** The end of a process of which nothing is known but an exception, and what caused that. */
export function endOf(said: Evidence, reason: string, about: Case): Finding {
  const end = { seen: once(said), signature: "aborted", said, reason, code: null, isHealed: false };
  return detailOf({ sid: unnamed, stream: unnamed }, end, about);
}

/** The thread that starts the server, and does nothing later: without it no server comes to run. */
const ofStart = /^Thread Thread\[(?:#\d+,)?main,/;

function detailOf(lives: Pick<Lives, "sid" | "stream">, end: End, about: Case): Finding {
  const isStart = end.signature === "thread-died" && ofStart.test(end.said?.text ?? "");
  return causeOf(lives, isStart ? { ...end, signature: "aborted" } : end, about);
}

function causeOf(lives: Pick<Lives, "sid" | "stream">, end: End, about: Case): Finding {
  const { sid } = lives;
  const spoken = end.said
    ? { said: end.said, reason: end.reason ?? (unspoken.has(end.signature) ? looseReason(end.seen, about) : null) }
    : lastErrorOf(lives, about);
  const said = spoken.said?.text ?? "";
  const reason = spoken.reason ?? said;
  const seen = end.said || !spoken.said ? [end.seen] : [once(spoken.said), end.seen];
  const text = messageOf(reason);
  // The server itself says what it cannot do: this one never came to run.
  if (end.signature === "no-jvm" && /BindException|Port already in use/.test(reason)) {
    return found("error", [sid], seen, { kind: "aborted", reason: text, problem: "agent-port" });
  }
  if (isMemory(reason)) return found("error", [sid], seen, { kind: "out-of-memory", reason: text });
  const problem = end.signature === "invalid-config" ? undefined : diskProblem(reason);
  if (problem) {
    const isRead = end.signature === "aborted" && isUnreadable(reason);
    return diskFinding([sid], seen, reason, isRead ? "unreadable" : problem, goesOn(lives, end, about));
  }
  if (/key ?store|trust ?store|KeyManager|TrustManager|SSLContext/i.test(`${said} ${reason}`)) {
    return found("error", [sid], seen, { kind: "key-store", reason: text });
  }
  if (
    /AdminServer/.test(said) ||
    /BindException|Failed to bind|already allocated|Ports are not available|Could not start ZK at requested port/.test(
      reason,
    ) ||
    (isOfPort(reason) && bindCause(reason) === "denied")
  ) {
    const port = /AdminServer/.test(said) ? "admin" : /MetricsProvider/.test(said) ? "metrics" : "client";
    const detail = bindDetail(port, `${reason} ${said}`);
    const address = detail.address || (port === "client" ? addressOf(lives, about) : "");
    return found("error", [sid], seen, { ...detail, address });
  }
  const lacking = ofConfig.has(end.signature) ? lackingFile.exec(reason)?.[1] : undefined;
  if (lacking) {
    return found("error", [sid], seen, {
      ...{ kind: "invalid-config", reason: `${lacking} file is missing`, problem: "no-file" },
    });
  }
  if (end.signature === "invalid-config") {
    return found("error", [sid], seen, { kind: "invalid-config", reason: text, problem: settingProblem(text) });
  }
  // A stand-alone server says it in no line of its own (ZooKeeperServer.loadData).
  const isOfStart = end.signature === "aborted" || end.signature === "packet-error";
  if (isOfStart && isOfData(`${said} ${reason}`))
    return databaseFinding(lives, seen, { said: `${said} ${reason}`, reason }, about);
  if (end.signature === "aborted" || end.signature === "no-jvm" || end.signature === "script-failed") {
    const program = programIn(reason, about);
    const problem = abortProblem(reason);
    const unfit = about.unfitImages.find(({ file }) => seen.some(({ first }) => first.file === file));
    const detail = {
      kind: "aborted",
      reason: text,
      problem,
      ...(problem === "sources" && unfit && { unfit: { image: unfit.image, path: unfit.path } }),
      ...(program && { program }),
    } as const;
    return found("error", [sid], seen, detail);
  }
  const thread = end.signature === "thread-died" && end.code === null;
  const why = spoken.reason === null ? null : text;
  return found("error", [sid], seen, {
    ...{ kind: "ended", code: end.code, said: spoken.said?.text ?? null, reason: why, thread, flaw: flawIn(reason) },
  });
}

/** Who has the process id by which zkServer.sh takes a server for one that runs. */
function programIn(reason: string, { programs }: Case): string | undefined {
  const pid = /already running as process (\d+)/.exec(reason)?.[1];
  const name = programs.findLast((one) => one.pid === pid)?.name;
  return name === undefined || /^(?:QuorumPeerMain|ZooKeeperServerMain)$/.test(name) ? undefined : name;
}

function flawIn(reason: string): Flaw | null {
  if (/ but next pending txn /.test(reason)) return "out-of-step";
  return misfits.find((one) => one === abortProblem(reason)) ?? (bugs.test(reason) ? "bug" : null);
}

/** For so long a server must go on, in ms: threads end one after another. */
const goesOnMs = 3000;

/** Whether the process is still there, without the thread that ended: it follows, and writes nothing. */
function goesOn({ stream }: Pick<Lives, "stream">, { seen }: End, { logs }: Case): boolean {
  const endMs = seen.last.ms ?? 0;
  return logs.some(
    (log) =>
      log.stream === stream &&
      log.state !== undefined &&
      !log.exit &&
      log.until - endMs > goesOnMs &&
      (log.start?.ms ?? 0) < endMs,
  );
}

/** Where lines were sorted, what the disk said stands elsewhere in the log. */
export function looseReason({ first: { file } }: Occurrence, { tallies }: Case): string | null {
  return tallies.of("disk-error").find(({ first }) => first.file === file)?.first.text ?? null;
}

/** Where a server was about to listen for clients. */
function addressOf({ stream }: Pick<Lives, "stream">, { tallies }: Case): string {
  const last = tallies.of("client-port").findLast((one) => one.stream === stream)?.last.text ?? "";
  return /binding to port (\S+)/.exec(last)?.[1] ?? "";
}

function bindDetail(port: "admin" | "metrics" | "client", reason: string) {
  const [, adminPort] = /AdminServer on address .*?port (\d+)/.exec(reason) ?? [];
  const address =
    adminPort ?? /(?:Failed to bind to|address|Bind for|listen tcp) (\/?[\w.:[\]-]*:\d+)/.exec(reason)?.[1] ?? "";
  const why = bindCause(reason);
  // That which Docker may not publish is no setting of the server.
  if (why === "denied" && /listen tcp/.test(reason))
    return { kind: "cannot-bind", port, address: "", inUse: false, why } as const;
  return { kind: "cannot-bind", port, address, inUse: why === "in-use", why } as const;
}

/** Why an address cannot be listened on; the JVM says it in the language of its machine. */
export function bindCause(cause: string): "in-use" | "foreign" | "denied" | "family" | "other" {
  if (/assign|not available|无法指定|无法分配|不能指定/i.test(cause)) return "foreign";
  if (/(?:Protocol|Address) family/.test(cause)) return "family";
  if (/denied|forbidden|权限/i.test(cause)) return "denied";
  return /BindException|Failed to bind|in use|already allocated|requested port/.test(cause) ? "in-use" : "other";
}

function isMemory(reason: string): boolean {
  return /OutOfMemoryError|insufficient memory|Could not reserve enough space|pthread_create failed/.test(reason);
}

/** The error that led to the end of a log, where no line of it is one that is looked for. */
function lastErrorOf(
  { stream }: Pick<Lives, "stream">,
  { logs }: Case,
): { said: Evidence | null; reason: string | null } {
  const own = logs.find((log) => log.stream === stream);
  return own?.lastErrors[0] ?? { said: null, reason: null };
}

/** Processes that are started again and again though they said nothing of an end. */
function stoppedFindings({ lives, configs }: Case): Finding[] {
  const isProbed = lives.some(isStoppedAgain);
  const isNoted = lives.some(({ restarts }) => restarts.length > notedEnds);
  if (!isProbed && !isNoted) return [];
  const again = lives.filter(({ restarts }) => restarts.length >= manyEnds);
  const starts = again.flatMap(({ restarts }) => restarts);
  const times = starts.map(({ evidence }) => evidence.ms ?? 0);
  const mute = configs
    .flatMap(({ settings }) => settings.get("leaderServes") ?? [])
    .find(({ value }) => value === "no");
  const seen = starts.map(({ evidence }) => once(evidence));
  const finding = found(isProbed ? "error" : "note", sidsOf(again), seen, {
    kind: "stopped-outside",
    starts: starts.length,
    withinMs: Math.max(...times) - Math.min(...times),
    // The first of each had no process before it.
    led: starts.filter(({ led }) => led).length * 2 > starts.length - again.length,
    mute: mute !== undefined,
  });
  return [{ ...finding, evidence: [...(mute ? [mute.evidence] : []), ...finding.evidence].slice(0, 4) }];
}

/** Whether somebody ended it again and again, as long after its start as who watches a process waits. */
export function isStoppedAgain({ restarts }: Lives): boolean {
  return gapsIn(restarts).filter((gap) => gap >= shortestMs).length >= manyEnds;
}

/** The time between each two starts, in ms. */
function gapsIn(starts: readonly Start[]): number[] {
  return starts.slice(1).map(({ evidence }, at) => (evidence.ms ?? 0) - (starts[at]?.evidence.ms ?? 0));
}
