/** Faults that are over when the logs end. What kept servers from their start is then a note: nothing is left to do. */
import { sidsOf } from "../../trace/cluster/sids.ts";
import type { Facts } from "../facts/facts.ts";
import { closingResponses, determineLeadership, isServerGone, lastLogs } from "../facts/leadership.ts";
import type { Finding } from "../model/finding.ts";
import { absentServers, involvedServers } from "../whom.ts";

/** What somebody mended, as the later start shows. A disk may be full again, and so may memory. */
const mended: ReadonlySet<Finding["kind"]> = new Set([
  ...([
    "myid-missing",
    "myid-not-number",
    "not-in-list",
    "invalid-config",
    "aborted",
    "database",
    "cannot-bind",
    "stand-alone",
  ] as const),
]);

export function withPast(findings: readonly Finding[], about: Facts): Finding[] {
  const { leader, following } = determineLeadership(about);
  const serves = (sid: number) => sid === leader || following.includes(sid);
  const startedAfter = (sid: number, ms: number) =>
    about.logs.some((log) => log.sid === sid && (log.start?.ms ?? Number.NEGATIVE_INFINITY) > ms);
  return findings.map((one) => {
    const ms = one.last?.ms;
    if (!mended.has(one.kind) || typeof ms !== "number" || one.sids.length === 0) return one;
    const isPast = one.sids.every((sid) => serves(sid) && startedAfter(sid, ms));
    return isPast ? { ...one, severity: "note", past: true } : one;
  });
}

/** Lines of a configuration with which no server starts. */
const refused: ReadonlySet<Finding["kind"]> = new Set([
  ...(["bad-server-line", "setting-missing", "misread-value"] as const),
]);

const serving = /^(?:leader|follower|observer|standalone)$/;

/** The same where a terminal shows further down that the very server serves: then what kept it from its start was mended. */
export function withCured(findings: readonly Finding[], { answers }: Facts): Finding[] {
  // Where nothing says on which machine that is, only who is alone can be no other.
  const up = answers.filter(({ mode, host }) => serving.test(mode) && (host !== "" || mode === "standalone"));
  return findings.map((one) => {
    if (one.severity === "note" || !(mended.has(one.kind) || refused.has(one.kind))) return one;
    const lines = [...one.evidence, ...(one.last ? [one.last] : [])];
    const isCured = up.some(({ evidence: { file, line: to }, since = to }) =>
      lines.every((line) => line.file === file && line.line >= since && line.line < to),
    );
    return isCured && lines.length > 0 ? { ...one, severity: "note", past: true } : one;
  });
}

/** What passes without anybody's help, and may come again. */
const passing: ReadonlySet<Finding["kind"]> = new Set([
  ...(["cannot-follow", "never-synchronised", "one-way", "ahead-of-leader"] as const),
]);

/** What keeps servers from each other, and is over where all of them answer later on. */
const between: ReadonlySet<Finding["kind"]> = new Set([
  ...(["no-quorum", "left-out", "unreachable", "unresolved", "firewalled", "leader-silent", "quorum-lost"] as const),
  ...(["cannot-follow", "never-synchronised", "one-way", "repeated-elections"] as const),
]);

/** The smallest ensemble that is worth the name: all of it has answered. */
const few = 3;

/** The same where a text ends with servers that lead and follow, below all its logs: it tells how the trouble was mended. */
export function withAnswered(findings: readonly Finding[], about: Facts): Finding[] {
  const answers = closingResponses(about);
  if (answers.length === 0) return [...findings];
  const nameless = answers.filter(({ sid }) => sid === undefined).length;
  return findings.map((one) => {
    if (one.severity === "note" || !(mended.has(one.kind) || between.has(one.kind))) return one;
    const touched = new Set([...involvedServers(one), ...absentServers(one)]);
    const silent = [...touched].filter((sid) => !answers.some((answer) => answer.sid === sid)).length;
    // One that was not asked may be as ill as before.
    if (silent > nameless || (touched.size === 0 && answers.length < few)) return one;
    return { ...one, severity: mended.has(one.kind) ? "note" : "warning", past: true };
  });
}

/** Whom it is about; which follower was ahead a leader does not say. */
function touchedBy(one: Finding, about: Facts): readonly number[] {
  if (one.kind === "ahead-of-leader") return sidsOf(about.logs).filter((sid) => !isServerGone(sid, about));
  return one.kind === "one-way" ? [...one.sids, ...one.peers] : one.sids;
}

/** So long the first election of an ensemble may take, in ms. */
const startMs = 60_000;

function lastedMs({ first, last }: Finding): number {
  return (last?.ms ?? 0) - (first?.ms ?? 0);
}

/** Those whose servers all serve at the end: still worth a warning, and no error any more. */
export function withOver(findings: readonly Finding[], about: Facts): Finding[] {
  const { leader, following } = determineLeadership(about);
  const synchronised = new Set(sidsOf(lastLogs(about.logs).filter(({ service }) => service.isDone)));
  const serves = (sid: number) => synchronised.has(sid) && (sid === leader || following.includes(sid));
  const ledSince = Math.min(...about.logs.flatMap(({ service: { terms } }) => terms[0]?.from.ms ?? []));
  return findings.flatMap((one) => {
    const touched = touchedBy(one, about);
    if (!passing.has(one.kind) || touched.length === 0 || !touched.every(serves)) return one;
    // Machines that have just come up take their time, and nobody was served before.
    const isStart = one.kind === "one-way" && one.mutual && (one.last?.ms ?? 0) < ledSince && lastedMs(one) < startMs;
    return isStart ? [] : { ...one, severity: "warning", past: true };
  });
}
