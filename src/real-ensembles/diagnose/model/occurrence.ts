import { hexZxid } from "../../../core/zxid.ts";
import { isKnownSid } from "../../logs/membership/member.ts";
import { memoize } from "../../logs/memoize.ts";
import type { Entry, LogRecord } from "../../logs/records.ts";
import type { Evidence, Finding } from "./finding.ts";

/** The first and last line of a repeated message, and its count. The lines in between are not kept. */
export interface Occurrence {
  readonly first: Evidence;
  last: Evidence;
  count: number;
  /** The line that a finding quotes, if that is not the first. */
  readonly quoted?: Evidence;
}

/** Changes `occurrence` in place. */
export function countOccurrence(occurrence: Occurrence | undefined, evidence: Evidence): Occurrence {
  if (!occurrence) return { first: evidence, last: evidence, count: 1 };
  occurrence.last = evidence;
  occurrence.count++;
  return occurrence;
}

/** Adds up occurrences or findings. The period covers every line that is counted. */
export function sumOccurrences(parts: readonly Counted[]): Counted {
  const byTime = (a: Evidence, b: Evidence) => (a.ms ?? 0) - (b.ms ?? 0);
  const firstLines = parts.flatMap(({ first }) => first ?? []).sort(byTime);
  const lastLines = parts.flatMap(({ last }) => last ?? []).sort(byTime);
  const count = parts.reduce((sum, part) => sum + part.count, 0);
  return { first: firstLines[0] ?? null, last: lastLines.at(-1) ?? null, count };
}

type Counted = Pick<Finding, "first" | "last" | "count">;

export function evidenceOf(record: LogRecord): Evidence {
  const { file, line, at, ms, cause } = record;
  const text = textOf(record.entry, record.sid);
  return { file, line, at, ms, text: cause === undefined ? text : `${withoutColon(text)}: ${cause}` };
}

/** For the evidence of a log record, which always has a time. */
export function msOf({ ms, file, line }: Evidence): number {
  if (ms === null) throw new Error(`the log record at ${file}:${line} has no time`);
  return ms;
}

const withoutColon = memoize((text) => text.replace(/:? *$/, ""));

/** For a line that is not a log record. `at` counts from 0. */
export function evidenceAt(file: string, at: number, text = ""): Evidence {
  return { file, line: at + 1, at: null, ms: null, text: text.trim() };
}

/** If the original text was not stored, builds a similar one from the entry's fields. */
function textOf(entry: Entry, sid: number): string {
  switch (entry.kind) {
    case "failure":
      return entry.args["text"] ?? entry.signature;
    case "start":
      return entry.inferredFrom ? textOf(entry.inferredFrom, sid) : (entry.text ?? "Starting quorum peer");
    case "interval":
      return `${entry.which}NotificationInterval`;
    case "look":
      return entry.zxid === null ? "LOOKING" : `New election. My id = ${sid}, proposed zxid=${hexZxid(entry.zxid)}`;
    case "timeout":
      return `Notification time out: ${entry.next} ms`;
    case "state":
      return entry.state;
    case "unreachable":
      return `Cannot open channel to ${entry.to} at election address ${entry.address}`;
    case "left":
      return entry.reason === "" ? `no longer ${entry.role}` : entry.reason;
    case "exit":
      return entry.code === null ? "QuorumPeer main thread exited" : `Exiting JVM with code ${entry.code}`;
    case "broken":
      return `Connection broken for id ${entry.to}${isKnownSid(sid) ? `, my id = ${sid}` : ""}`;
    case "quorum":
      return `Have quorum of supporters, sids: [[${entry.sids.join(", ")}]]`;
    case "phase":
      if (entry.session) return `Committing global session ${entry.session}`;
      return `Peer state changed: ${entry.state.toLowerCase()}${entry.phase ? ` - ${entry.phase}` : ""}${entry.mode ? ` - ${entry.mode.toLowerCase()}` : ""}`;
    case "loaded":
      return `Snapshot loaded, highest zxid is ${hexZxid(entry.zxid)}`;
    case "sync":
      return `${entry.mode} from the leader${entry.zxid === null ? "" : ` ${hexZxid(entry.zxid)}`}`;
    case "learner":
      return entry.unlisted === undefined
        ? `Follower sid: ${entry.sid}`
        : `Follower sid: ${entry.sid} not in the current config ${entry.unlisted.toString(16)}`;
    case "notification":
      return `Notification: n.sid:${entry.from}, n.state:${entry.state}, n.leader:${entry.vote.leader}`;
    case "member":
      return `server.${entry.sid}=${entry.value}`;
    default:
      return entry.kind;
  }
}
