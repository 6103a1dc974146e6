/** Keeps the result of a trace from stating roles that may not have lasted until the end. `Coverage` has the rule. */

import { sidsOf } from "../../core/lists.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { ResultEvent, ServerResult } from "../../core/trace/format/events.ts";
import type { Member } from "../logs/membership/members.ts";
import { Coverage, emptySpan, findServedMs, type LogSpan } from "../logs/server-states/coverage.ts";
import type { StateRecorder } from "../logs/server-states/state-recorder.ts";
import { shiftTimestamp } from "../logs/time/shift-timestamp.ts";
import { emptyServer } from "./find-elections.ts";

/** The logs show that `leader` led at `at`, but not that it still does. */
export interface OutdatedLeader {
  readonly leader: number;
  readonly at: string;
}

/** @param endings what the last lines of each server's log show by themselves */
export function findOutdatedLeader(
  { servers }: ResultEvent,
  members: readonly Member[],
  recorder: StateRecorder,
  endings: readonly LogSpan[],
): OutdatedLeader | undefined {
  const leader = servers.find(({ state, inferred }) => state === "LEADING" && !inferred)?.sid;
  if (leader === undefined) return undefined;
  const withoutEnding = [...recorder.servers.keys()].filter((sid) => !endings.some((ending) => ending.sid === sid));
  const all = [...endings, ...withoutEnding.flatMap((sid) => spanUntilLastRecord(sid, recorder) ?? [])];
  const spans = all.map((ending) => addRecordedState(ending, recorder));
  const side = [leader, ...sidsOf(servers.filter((one) => one.leader === leader))];
  const witnesses = spans.filter(({ sid, hasRole }) => sid === leader || (hasRole && side.some((one) => one === sid)));
  const seenMs = Math.max(
    ...witnesses.map(findServedMs),
    recorder.lastHeard.get(leader)?.ms ?? Number.NEGATIVE_INFINITY,
  );
  const anchor = side.flatMap((sid) => recorder.changesOf(sid))[0]?.evidence;
  if (!anchor || !Number.isFinite(seenMs)) return undefined;

  const coverage = new Coverage(spans);
  const cluster = { servers: members.map(emptyServer) };
  const isQuorumWithout = (sids: readonly number[]) =>
    isQuorum(
      supportOf(
        cluster,
        sidsOf(members).filter((sid) => !sids.includes(sid)),
      ),
    );
  const endsEarly = coverage.isBeforeHole(seenMs) && !coverage.isIdle(isQuorumWithout);
  const isOutdated = endsEarly || coverage.findOutdatedProofMs(seenMs) !== undefined;
  return isOutdated ? { leader, at: shiftTimestamp(anchor.at, seenMs - anchor.ms) } : undefined;
}

/** For a server in a shared file whose last lines could be another server's. */
function spanUntilLastRecord(sid: number, recorder: StateRecorder): LogSpan | undefined {
  const ms = recorder.changesOf(sid).at(-1)?.last.ms;
  return ms === undefined ? undefined : emptySpan(sid, ms, ms);
}

function addRecordedState(ending: LogSpan, recorder: StateRecorder): LogSpan {
  const changes = ending.sid === undefined ? [] : recorder.changesOf(ending.sid);
  const [first] = changes;
  const final = changes.findLast(({ state }) => state !== "down");
  if (!first || !final) return ending;
  const hasRole = ({ state }: typeof final) => state === "serving" || state === "synchronizing";
  const lastStart = changes.findLastIndex(({ state }) => state === "starting");
  return {
    ...ending,
    from: Math.min(ending.from, first.evidence.ms),
    hasRole: hasRole(final),
    troubleMs: final.state === "looking" ? final.ms : ending.troubleMs,
    isFresh: lastStart > changes.findLastIndex(hasRole),
  };
}

/** The servers keep the states in which they were last seen. */
export function doubtRoles(result: ResultEvent, { leader }: OutdatedLeader): ResultEvent {
  const doubt = (server: ServerResult): ServerResult =>
    server.state !== "LOOKING" && server.state !== "DOWN" && (server.sid === leader || server.leader === leader)
      ? { ...server, inferred: true }
      : server;
  return { ...result, leader: null, servers: result.servers.map(doubt) };
}
