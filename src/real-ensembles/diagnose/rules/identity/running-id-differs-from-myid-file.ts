import { isSameHost } from "../../../../core/formats/hosts.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import { findTimestamps } from "../../../logs/time/parse-timestamp.ts";
import type { Rule } from "../../engine/rule.ts";
import type { MyidFile } from "../../evidence/data-dir.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { folderOf } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { isHostOf } from "../../facts/hosts.ts";
import { findServingServers } from "../../facts/leadership.ts";
import { hasGuessedSid } from "../../facts/logs.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";
import { classifyBindError } from "../../parse/java-errors.ts";

export const idNotReadRule: Rule<"id-not-read"> = {
  kind: "id-not-read",
  summary: "A server runs with an id that differs from the id in its myid file.",
  severities: ["error", "note"],
  needs: ["server logs", "myid"],
  basis: "observed",
  tags: ["process-down"],
  check: findUnreadIds,
};

const halfYearMs = 183 * 86_400_000;

/** A server reads its myid file only at startup. */
function findUnreadIds(facts: Facts): FindingOf<"id-not-read">[] {
  const { myids, logs, myidTimes } = facts;
  const given = myids.filter(({ id, setup }) => id !== undefined && !setup);
  return given.flatMap((myid): FindingOf<"id-not-read">[] => {
    const { id: file, host, evidence } = myid;
    const log = ownLogOf(myid, given.length, facts);
    if (file === undefined || !log || !isKnownSid(log.sid) || logs.some(({ sid }) => sid === file)) return [];
    const written = myidTimes.length === 1 ? myidTimes[0] : undefined;
    const isChangedAfterStart = written && isWrittenAfter(written, log);
    const isListed = host !== undefined && isHostOf(host, file, facts);
    const [bindFailure] = facts.tallies
      .of("cannot-listen")
      .filter(({ stream, cause }) => stream === log.stream && classifyBindError(cause) === "foreign");
    const isFileIdCorrect = isChangedAfterStart || isListed || bindFailure !== undefined;
    const howIfChanged = isFileIdCorrect ? "changed" : "unknown";
    const how = isChangedAfterStart === false ? "elsewhere" : howIfChanged;
    const serves = findServingServers(facts).includes(log.sid);
    const severity = !serves && how !== "unknown" ? "error" : "note";
    const lines = [log.start ?? log.first, evidence, ...(written && how !== "unknown" ? [written] : [])];
    const seen = [...(bindFailure ? [bindFailure] : []), ...lines.map(singleOccurrence)];
    return [findingFromLogs(severity, [log.sid], seen, { kind: "id-not-read", host: host ?? "", file, how })];
  });
}

function ownLogOf({ file, host }: MyidFile, count: number, { logs, assumed }: Facts): ServerLog | undefined {
  const known = logs.filter((log) => !hasGuessedSid(log, assumed));
  const folder = folderOf(file);
  const isNamed = ({ first, name = "" }: ServerLog) =>
    host === undefined
      ? folder !== "" && `${folderOf(first.file)}/`.startsWith(`${folder}/`)
      : `${first.file} ${name}`.split(/[^\w.-]+|(?<=\w)[.-](?=log|out|zoo)/).some((part) => isSameHost(part, host));
  const named = known.filter(isNamed);
  const [own = known[0], ...others] = named;
  const isOnly = known.length === 1 && count === 1 && logs.length === 1;
  return others.length === 0 && (named.length === 1 || isOnly) ? own : undefined;
}

/** The evidence is a line of `ls -l`. Returns undefined if the order is unknown. */
function isWrittenAfter({ text }: Evidence, { start }: ServerLog): boolean | undefined {
  const started = findTimestamps(start?.at ?? "")[0]?.stamp;
  if (!started || started.yearless !== undefined) return undefined;
  const year = /(?<!\d)(?:19|20)\d\d(?!\d)/.exec(started.at)?.[0] ?? "";
  // `ls` omits the year for files that are less than half a year old.
  const inYear = (one: number) =>
    findTimestamps(text.replace(/\b([A-Z][a-z]{2}) +(\d{1,2}) (\d\d:\d\d)(?!:)/, `$1 $2 $3:59 ${one}`))[0]?.stamp;
  const same = inYear(Number(year));
  const isFromPreviousYear = same !== undefined && same.local - started.local > halfYearMs;
  const stamp = isFromPreviousYear ? inYear(Number(year) - 1) : same;
  return stamp && stamp.yearless === undefined ? stamp.local > started.local : undefined;
}
