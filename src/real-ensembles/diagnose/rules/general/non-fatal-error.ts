import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Ending, Rule } from "../../engine/rule.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { type Facts, findingFromFiles, findingFromLogs } from "../../facts/facts.ts";
import type { Finding, FindingOf } from "../../model/finding.ts";
import { type RecoverableError, recoverableErrorNames } from "../../model/finding-types/general.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

export const mishapRule: Rule<"mishap"> = {
  kind: "mishap",
  summary:
    "A server logged an error, but kept running. Examples are a failed purge of old files, a damaged snapshot, a " +
    "missing SASL login, an exceeded quota and a slow synchronization.",
  severities: ["warning", "note"],
  needs: ["server logs", "host output"],
  basis: ({ what }) => (what === "answer-misread" ? "inferred" : "observed"),
  tags: ["logged-once"],
  endsBy: listEndings,
  check: (facts) => [...findLoggedErrors(facts), ...findUnreadSettings(facts), ...findOutdatedClients(facts)],
  causedBy: [
    {
      anyOf: "all",
      because: "Another finding says more about the same error: how the server ended, or why no server follows it.",
      when: isRecoverableErrorExplained,
    },
  ],
};

const errorsResolvedByServing: ReadonlySet<RecoverableError> = new Set([
  ...(["log-damaged", "snapshot-damaged", "init-short", "syncs-limited", "members-stale", "vote-unread"] as const),
]);

const errorsThatDamageData: ReadonlySet<RecoverableError> = new Set([
  "log-uncut",
  "log-short",
  "proposal-missed",
] as const);

function listEndings({ what }: FindingOf<"mishap">): Ending[] {
  if (errorsThatDamageData.has(what)) return ["fresh-data"];
  return errorsResolvedByServing.has(what) ? ["service"] : [];
}

/** Healthy servers also log these occasionally. */
const commonErrors: ReadonlySet<RecoverableError> = new Set(["auth-refused", "snapshots-skipped"] as const);

const minRepeatsForWarning = 3;

function isNote(what: RecoverableError, group: readonly FailureCount[]): boolean {
  if (what === "learner-strange") return true;
  if (what === "quota-exceeded") return group.every(({ args }) => args["hard"] === undefined);
  return commonErrors.has(what) && group.reduce((sum, { count }) => sum + count, 0) < minRepeatsForWarning;
}

/** The longest average time between the connections of a client that is in a reconnect loop. */
const reconnectLoopMs = 10_000;

const minReconnects = 5;

function findOutdatedClients({ tallies }: Facts): FindingOf<"mishap">[] {
  const affectedReleases = tallies.of("odd-answers");
  const old = tallies.of("old-client").filter(({ stream }) => affectedReleases.some((one) => one.stream === stream));
  const isReconnectLoop = ({ first, last, count }: FailureCount) =>
    count >= minReconnects && ((last.ms ?? 0) - (first.ms ?? 0)) / (count - 1) < reconnectLoopMs;
  const reconnecting = old.filter(isReconnectLoop);
  const reported = reconnecting.length > 0 ? reconnecting : old;
  const about = [...new Set(reported.map(({ args }) => args["client"]))].join(", ");
  const detail = { kind: "mishap", what: "answer-misread", about, reason: null } as const;
  const severity = reconnecting.length > 0 ? "warning" : "note";
  return reported.length === 0
    ? []
    : [findingFromLogs(severity, sidsOf(reported), [...reported, ...affectedReleases.slice(0, 1)], detail)];
}

function findUnreadSettings({ lostSettings }: Facts): FindingOf<"mishap">[] {
  return groupBy(lostSettings, ({ path }) => path).map((group) => {
    const [{ path, reason }] = group;
    const lines = group.map(({ evidence }) => evidence);
    return findingFromFiles("warning", [], lines, { kind: "mishap", what: "settings-lost", about: path, reason });
  });
}

function findLoggedErrors({ tallies, logs }: Facts): FindingOf<"mishap">[] {
  return groupBy(tallies.of(...recoverableErrorNames), ({ signature }) => signature).map((group) => {
    const [{ signature, cause, args }] = group;
    const what = recoverableErrorNames.find((name) => name === signature) ?? "log-damaged";
    const about = args["user"] ?? args["named"] ?? args["path"] ?? args["file"] ?? args["from"] ?? "";
    const reason = innermostCause(group[0], logs) ?? (cause.includes(": ") ? cause : null);
    const detail = { kind: "mishap", what, about, reason: reason && exceptionMessageOf(reason) } as const;
    return findingFromLogs(isNote(what, group) ? "note" : "warning", sidsOf(group), group, detail);
  });
}

function innermostCause({ stream, first }: FailureCount, logs: Facts["logs"]): string | null {
  const own = logs.find((log) => log.stream === stream);
  return (
    own?.errors.find(({ errorLine }) => errorLine.line === first.line && errorLine.file === first.file)?.reason ?? null
  );
}

/** The report shows a finding of these kinds instead of the error. */
const moreSpecificKinds: Readonly<Record<RecoverableError, readonly Finding["kind"][]>> = {
  "members-unwritten": ["disk-failed"],
  "members-stale": ["members-differ", "members-disagree"],
  "epoch-unwritten": ["disk-failed"],
  "log-damaged": ["database", "disk-failed", "ended"],
  "snapshot-damaged": ["database", "disk-failed", "ended"],
  "init-short": ["never-synchronised", "cannot-follow"],
  "syncs-limited": [],
  unpurged: ["disk-failed", "disk-full"],
  "user-unknown": ["sasl-refused", "client-refused"],
  "no-login": ["aborted"],
  "settings-lost": [],
  "learner-strange": ["other-protocol", "tls-differs"],
  "keys-unread": ["key-store", "client-refused", "tls", "aborted", "out-of-memory", "disk-failed"],
  "keys-unwatched": [],
  "login-ended": ["sasl-refused", "sasl-failed", "client-refused"],
  "auth-unloaded": [],
  "auth-refused": ["client-refused"],
  "ensemble-strange": [],
  "log-uncut": ["disk-failed"],
  "log-short": ["database"],
  "proposal-missed": ["ended"],
  "snapshots-skipped": ["slow-disk", "disk-failed"],
  "quota-exceeded": [],
  "vote-unread": [],
  "answer-misread": [],
};

function isRecoverableErrorExplained({ what }: FindingOf<"mishap">, other: Finding): boolean {
  return (
    moreSpecificKinds[what].includes(other.kind) ||
    (what === "auth-refused" && other.kind === "mishap" && other.what === "auth-unloaded") ||
    // If the server's own SASL login failed, "unknown user" is only a symptom.
    (what === "user-unknown" && other.kind === "aborted" && (other.problem === "jaas" || other.problem === "kdc"))
  );
}
