/** Servers that run with another id than their myid file has: who starts reads it, and nobody later. */
import { findTimestamps } from "../../../logs/time/timestamp.ts";
import { classifyBindError } from "../../ending.ts";
import type { MyidFile } from "../../evidence/config/myid.ts";
import type { ServerLog } from "../../evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, Finding } from "../../model/finding.ts";

const halfYearMs = 183 * 86_400_000;

/** One log and one file with different ids: which of both is right their times and the name of the host tell. */
export function unreadIdFindings(about: Facts): Finding[] {
  const { myids, logs, myidTimes } = about;
  const given = myids.filter(({ id, setup }) => id !== undefined && !setup);
  return given.flatMap((myid): Finding[] => {
    const log = ownLogOf(myid, given.length, about);
    if (!log || log.sid < 0 || log.sid === myid.id || logs.some(({ sid }) => sid === myid.id)) return [];
    const { id: file = -1, host = "", evidence } = myid;
    const written = myidTimes.length === 1 ? myidTimes[0] : undefined;
    const isLater = written && isWrittenAfter(written, log);
    const isListed = isHostOf(host, file, about);
    const [foreign] = about.tallies
      .of("cannot-listen")
      .filter(({ stream, cause }) => stream === log.stream && classifyBindError(cause) === "foreign");
    // Where the address of its id is not that of its host, the file is right.
    const isRight = isLater || isListed || foreign !== undefined;
    const how = isLater === false ? "elsewhere" : isRight ? "changed" : "unknown";
    const { isSeen, leader, following } = determineLeadership(about);
    const serves = isSeen && (leader === log.sid || following.includes(log.sid));
    const severity = !serves && how !== "unknown" ? "error" : "note";
    const lines = [log.start ?? log.first, evidence, ...(written && how !== "unknown" ? [written] : [])];
    const seen = [...(foreign ? [foreign] : []), ...lines.map(singleOccurrence)];
    return [findingFromLogs(severity, [log.sid], seen, { kind: "id-not-read", host, file, how })];
  });
}

/** The log of the server whose file it is: that of its host or folder, or the only one beside the only file. */
function ownLogOf({ file, host = "" }: MyidFile, count: number, { logs, assumed }: Facts): ServerLog | undefined {
  const known = logs.filter(({ sid, first }) => !assumed.some((one) => one.file === first.file && one.sid === sid));
  const folder = /^(.+)[/\\](?:data[/\\])?myid$/.exec(file)?.[1];
  const isNamed = ({ first, name = "" }: ServerLog) =>
    host === ""
      ? folder !== undefined && first.file.startsWith(`${folder}/`)
      : `${first.file} ${name}`.split(/[^\w.-]+|(?<=\w)[.-](?=log|out|zoo)/).some((part) => part === host);
  const named = known.filter(isNamed);
  const [own = known[0], ...others] = named;
  const isOnly = known.length === 1 && count === 1 && logs.length === 1;
  return others.length === 0 && (named.length === 1 || isOnly) ? own : undefined;
}

/** Whether server lines give a host that id. */
function isHostOf(host: string, id: number, { configs }: Facts): boolean {
  return (
    host !== "" &&
    configs.some(({ servers }) =>
      servers.get(id)?.endpoints.some((one) => one.host === host || one.host.startsWith(`${host}.`)),
    )
  );
}

/** Whether a file was written after a server started; undefined where nothing tells. */
function isWrittenAfter({ text }: Evidence, { start }: ServerLog): boolean | undefined {
  const started = findTimestamps(start?.at ?? "")[0]?.stamp;
  if (!started || started.yearless !== undefined) return undefined;
  const year = /(?<!\d)(?:19|20)\d\d(?!\d)/.exec(started.at)?.[0] ?? "";
  // As `ls` shows what is younger than half a year.
  const inYear = (one: number) =>
    findTimestamps(text.replace(/\b([A-Z][a-z]{2}) +(\d{1,2}) (\d\d:\d\d)(?!:)/, `$1 $2 $3:59 ${one}`))[0]?.stamp;
  const same = inYear(Number(year));
  const isNext = same !== undefined && same.local - started.local > halfYearMs;
  const stamp = isNext ? inYear(Number(year) - 1) : same;
  return stamp && stamp.yearless === undefined ? stamp.local > started.local : undefined;
}
