import type { Summary } from "../../../compare/summary.ts";
import { initialCommitIndex, initialTerm } from "../rules/initial-state.ts";
import { commonPrefixLength, emptyLog, entriesUpTo, type Log, lengthOf } from "../rules/log.ts";
import {
  configOf,
  firstTerm,
  initiallyRunning,
  initialMembers,
  memberChangeOf,
  type RaftEventOf,
  type RaftTrace,
  type TimedRaftEvent,
  wipeLogs,
} from "./analyze-run.ts";

/** Entries of which no leader has said that they are committed: those of a log from `first` on. */
interface Pending {
  readonly log: Log;
  readonly first: number;
  /** Of the leader that has to commit them, or is lost before. */
  readonly term: number;
}

/** The longest log of which it is known that no later leader has another one, and the term in which that became known. */
interface Decided {
  readonly log: Log;
  readonly term: number;
}

/**
 * What became of the entries that were not committed when their leader was lost: a later leader commits them, or others
 * in their place (§5.4). Entries that the description gives count where it has a leader.
 */
export function writeOutcomeOf(trace: RaftTrace): Summary["write"] {
  const begun = atFirst(trace);
  const isAsked = trace.events.some((event) => isWrite(event as TimedRaftEvent) || isWipe(event));
  if (begun.pending.length === 0 && !isAsked) return "none";
  const members = initialMembers(trace);
  let { pending, decided } = begun;
  let kept = false;
  let lost = false;
  const judge = () => {
    const judged = pending.map((entries) => judgement(entries, decided));
    kept ||= judged.some((one) => one.kept);
    lost ||= judged.some((one) => one.lost);
    pending = judged.flatMap(({ rest }) => rest);
  };
  for (const event of trace.events as readonly TimedRaftEvent[]) {
    wipeLogs(event, members);
    if (!("sid" in event)) continue;
    const member = members.get(event.sid);
    if (!member) continue;
    const now = { ...member, ...memberChangeOf(event, member) };
    members.set(event.sid, now);
    if (isWrite(event)) {
      pending.push({ log: now.log, first: event.first, term: event.term });
      judge();
    } else if (
      event.type === "commit" &&
      commonPrefixLength(now.log, decided.log) < Math.min(event.index, lengthOf(decided.log))
    ) {
      // Others stand where entries were committed before: disks are gone.
      return "committed-lost";
    } else if (event.type === "commit" && event.index > lengthOf(decided.log)) {
      decided = { log: entriesUpTo(now.log, event.index), term: event.term };
      judge();
    }
  }
  const { leader } = trace.result ?? {};
  const last = typeof leader === "number" ? members.get(leader) : undefined;
  // Whoever leads at the end brings its log to all others, even if the run ends before it has.
  if (last) decided = last;
  judge();
  if (kept && lost) return "split";
  if (kept) return "kept";
  if (lost) return "lost";
  return leader === null && pending.length > 0 ? "open" : "none";
}

/** What is on the disks before the first step. Without a leader at the start nobody knows what of it is committed. */
function atFirst({ header, events }: RaftTrace): { pending: Pending[]; decided: Decided } {
  const { leader, servers } = header.cluster;
  if (leader == null) return { pending: [], decided: { log: emptyLog, term: 0 } };
  const config = configOf(header);
  const own = config.disks.get(leader)?.log ?? emptyLog;
  const up = initiallyRunning(servers, events);
  const term = firstTerm(events, initialTerm(config, leader, up), up);
  const log = entriesUpTo(own, initialCommitIndex(config, leader));
  const pending = [...config.disks.values()].flatMap(
    (disk) => judgement({ log: disk.log, first: 1, term }, { log, term }).rest,
  );
  return { pending, decided: { log, term } };
}

/** A leader appends what clients wrote. */
function isWrite(event: TimedRaftEvent): event is RaftEventOf<"append"> {
  return event.type === "append" && event.sid === event.leader && !event.noop;
}

function isWipe(event: RaftTrace["events"][number]): boolean {
  return event.type === "step" && event.action["wipe"] !== undefined;
}

/** Of what is decided, it only counts what a later leader did: before that, none was lost. */
function judgement({ log, first, term }: Pending, decided: Decided): { kept: boolean; lost: boolean; rest: Pending[] } {
  const later = decided.term > term;
  const shared = commonPrefixLength(log, decided.log);
  const kept = later && shared >= first;
  if (shared === lengthOf(log)) return { kept, lost: false, rest: [] };
  if (shared < lengthOf(decided.log)) return { kept, lost: later, rest: [] };
  return { kept, lost: false, rest: [{ log, first: Math.max(first, shared + 1), term }] };
}
