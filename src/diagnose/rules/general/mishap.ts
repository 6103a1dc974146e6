/** Errors after which a server goes on, each with what it is a sign of. */

import { sidsOf } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { type Facts, findingFromFiles, findingFromLogs } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import { type RecoverableError, recoverableErrorNames } from "../../model/findings/processes.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

/** What does not matter any more once the server serves. */
const passing: ReadonlySet<RecoverableError> = new Set([
  ...(["log-damaged", "snapshot-damaged", "init-short", "syncs-limited", "members-stale", "vote-unread"] as const),
]);

/** What happens once or twice to everybody: one client that somebody tries, one snapshot under load. */
const common: ReadonlySet<RecoverableError> = new Set(["auth-refused", "snapshots-skipped"] as const);
const fewTimes = 3;

function isNote(what: RecoverableError, group: readonly FailureCount[]): boolean {
  if (what === "learner-strange") return true;
  if (what === "quota-exceeded") return group.every(({ args }) => args["hard"] === undefined);
  return common.has(what) && group.reduce((sum, { count }) => sum + count, 0) < fewTimes;
}

export function recoverableErrorFindings(about: Facts): Finding[] {
  return [...loggedFindings(about), ...settingFindings(about), ...misreadFindings(about)];
}

/** Who misreads an answer comes again at once; others are as old, and read it well. */
const againMs = 10_000;
const manyTimes = 5;

/** Clients that are older than what these releases answer them. */
function misreadFindings({ tallies }: Facts): Finding[] {
  const odd = tallies.of("odd-answers");
  const old = tallies.of("old-client").filter(({ stream }) => odd.some((one) => one.stream === stream));
  const isAgain = ({ first, last, count }: FailureCount) =>
    count >= manyTimes && ((last.ms ?? 0) - (first.ms ?? 0)) / (count - 1) < againMs;
  const again = old.filter(isAgain);
  const told = again.length > 0 ? again : old;
  const about = [...new Set(told.map(({ args }) => args["client"]))].join(", ");
  const detail = { kind: "mishap", what: "answer-misread", about, reason: null } as const;
  const severity = again.length > 0 ? "warning" : "note";
  return told.length === 0 ? [] : [findingFromLogs(severity, sidsOf(told), [...told, ...odd.slice(0, 1)], detail)];
}

/** One for each file, however many lines of it the shell does not understand: the first is the cause. */
function settingFindings({ lostSettings }: Facts): Finding[] {
  return groupBy(lostSettings, ({ path }) => path).map((group) => {
    const [{ path, reason }] = group;
    const lines = group.map(({ evidence }) => evidence);
    return findingFromFiles("warning", [], lines, { kind: "mishap", what: "settings-lost", about: path, reason });
  });
}

function loggedFindings({ tallies, logs }: Facts): Finding[] {
  const serves = (stream: number) => logs.some((log) => log.stream === stream && log.service.isDone);
  return groupBy(tallies.of(...recoverableErrorNames), ({ signature }) => signature).map((group) => {
    const [{ signature, cause, args }] = group;
    const what = recoverableErrorNames.find((name) => name === signature) ?? "log-damaged";
    const about = args["user"] ?? args["named"] ?? args["path"] ?? args["file"] ?? args["from"] ?? "";
    const reason = innermostOf(group[0], logs) ?? (cause.includes(": ") ? cause : null);
    const isOver = passing.has(what) && group.every(({ stream }) => serves(stream));
    const detail = { kind: "mishap", what, about, reason: reason && exceptionMessageOf(reason) } as const;
    return findingFromLogs(isOver || isNote(what, group) ? "note" : "warning", sidsOf(group), group, detail);
  });
}

/** What caused the exception below a line in the end, as far as the end of its log shows it. */
function innermostOf({ stream, first }: FailureCount, logs: Facts["logs"]): string | null {
  const own = logs.find((log) => log.stream === stream);
  return own?.errors.find(({ said }) => said.line === first.line)?.reason ?? null;
}
