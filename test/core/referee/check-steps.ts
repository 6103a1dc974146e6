/** Checks the items in the explanation's list "What happened" against the raw trace events. */

import type { StepStatement } from "../../../src/core/explain/short/statements.ts";
import { checkWrongTurn } from "./check-outcomes.ts";
import { checkStuck, checkVotesAreNeeded } from "./check-reasons.ts";
import { checkCommit, checkWriteStep, findUntoldWrites } from "./check-write-steps.ts";
import { checkWrite } from "./check-writes.ts";
import { type Conditions, checkStepAndTime, haveSameServers, isCountTrue, listFaults } from "./conditions.ts";
import { isSameVote, type RawTrace, winningField } from "./raw-trace.ts";

type Statement<Kind> = Extract<StepStatement, { kind: Kind }>;

/** Checks that the cited decision elected `leader`, with the votes of `voters`. */
export function checkElection(
  { leader, voters, support, events }: Pick<Statement<"elected">, "leader" | "voters" | "support" | "events">,
  raw: RawTrace,
): Conditions {
  const decisions = raw.on("decide", events).filter((one) => one.leader === leader);
  const decision = decisions.find(({ sid }) => sid === leader) ?? decisions[0];
  if (!decision) return { "a decision for the leader is cited": false };
  const hasVoted = (sid: number) =>
    decision.supporters.includes(sid) || isSameVote(raw.voteAt(sid, decision.line), decision.vote);
  return {
    "all voters voted for it": voters.every(hasVoted),
    "all counted votes are named": decision.supporters.every((sid) => voters.includes(sid)),
    "the count is right": isCountTrue(support, voters, decision.line, raw),
  };
}

export function checkSteps(statements: readonly StepStatement[], raw: RawTrace): string[] {
  const each = statements.flatMap((statement, at) => {
    const before = statements.slice(0, at);
    return listFaults(statement, {
      ...checkOrder(statement, before, raw),
      ...checkPlace(statement, raw),
      ...checkStepClaim(statement, before, raw),
    });
  });
  return [...each, ...findOmissions(statements, raw), ...findUntoldWrites(statements, raw)];
}

/** Returns the lines of the events that a statement reports. Its other lines only prove it. */
function findReportedLines(statement: StepStatement, raw: RawTrace): readonly number[] {
  const { events } = statement;
  switch (statement.kind) {
    case "elected": {
      const began = raw.on("state", events)[0]?.line ?? 1;
      const followers = raw.on("decide", events).filter(({ sid }) => statement.followers.includes(sid));
      return [began, ...followers.map(({ line }) => line).filter((line) => line > began)];
    }
    case "two-leaders": {
      const overlap = raw.overlaps().find(({ from, ms }) => events.includes(from) && ms === statement.ms);
      return [overlap?.from ?? 1];
    }
    case "wait-broken":
      return raw.on(statement.isOfEarlierStep ? "vote" : "tally", events).map(({ line }) => line);
    case "snapshot-zxid":
      return raw.on("phase", events).map(({ line }) => line);
    case "waited":
    case "serves":
    case "outage":
    case "no-quorum":
    case "lost":
    case "undone":
    case "survived":
    case "open":
    case "kept":
    case "committed-lost":
      return events.slice(-1);
    default:
      return events;
  }
}

function checkPlace(statement: StepStatement, raw: RawTrace): Conditions {
  // The size of a quorum is no event.
  return statement.kind === "quorum-size" ? {} : checkStepAndTime(statement, findReportedLines(statement, raw), raw);
}

function checkOrder(statement: StepStatement, before: readonly StepStatement[], raw: RawTrace): Conditions {
  const changesIn = ({ kind, events }: StepStatement) => {
    const isSummary = ["two-leaders", "outage", "serves", "no-quorum", "stuck"].includes(kind);
    const looksBack = kind === "wait-broken" || kind === "snapshot-zxid" || kind === "cannot-start";
    return isSummary || looksBack ? [] : [...raw.on("vote", events), ...raw.on("state", events)];
  };
  const earlier = before.flatMap(changesIn);
  return {
    "it cites a line": statement.events.length > 0 || statement.kind === "quorum-size",
    "time moves forward": statement.t >= (before.at(-1)?.t ?? 0) && statement.step >= (before.at(-1)?.step ?? 0),
    "each server's changes are in order": changesIn(statement).every(({ sid, line }) =>
      earlier.every((other) => other.sid !== sid || other.line < line),
    ),
  };
}

export function checkStepClaim(statement: StepStatement, before: readonly StepStatement[], raw: RawTrace): Conditions {
  const { events } = statement;
  const [first = 1, last = 1] = [events[0], events.at(-1)];
  const [states, decisions] = [raw.on("state", events), raw.on("decide", events)];
  switch (statement.kind) {
    case "step": {
      const leading = raw.leadingAt(first - 1);
      return {
        "the step is in the trace": raw.on("step", events)[0]?.action === statement.action,
        "the leader is LEADING":
          statement.leader === undefined ? leading.length === 0 : leading.includes(statement.leader),
        ...checkWriteStep(statement, raw),
      };
    }
    case "commits":
      return checkCommit(statement, raw);
    case "looking": {
      const { sids, from, reason, leader, votes } = statement;
      const cast = raw.on("vote", events);
      return {
        "these servers changed state": haveSameServers(sids, states),
        "they became LOOKING for this reason": states.every(
          (one) => one.to === "LOOKING" && one.from === from && one.reason === reason,
        ),
        "they had this leader":
          leader === undefined ||
          states.every((one) => one.from !== "LOOKING" && raw.leaderOf(one.sid, one.line - 1) === leader),
        "the silent servers have not noticed": statement.silent.every(
          (sid) => raw.isLog && raw.stateAt(sid, first) !== "LOOKING",
        ),
        "each voted for itself": votes.every((vote) =>
          cast.some((one) => one.sid === vote.leader && isSameVote(one.vote, vote)),
        ),
      };
    }
    case "quorum-size":
      return { "the quorum is right": isCountTrue(statement.support, [], last, raw) };
    case "vote-changed":
      return checkVoteChange(statement, raw);
    case "votes-changed":
      return { "these servers voted": haveSameServers(statement.sids, raw.on("vote", events)) };
    case "wait-broken": {
      const [[tally], [cast]] = [raw.on("tally", events), raw.on("vote", events)];
      if (!tally || !cast) return { "a tally and a vote are cited": false };
      return {
        "it had a quorum for the candidate":
          tally.sid === statement.sid && tally.quorum && tally.vote.leader === statement.candidate,
        "it took a better vote next":
          cast.sid === statement.sid &&
          isSameVote(cast.was ?? undefined, tally.vote) &&
          winningField(cast.vote, tally.vote) !== undefined,
        "the time is right": cast.t - tally.t === statement.ms,
      };
    }
    case "waited":
      return checkWait(statement, raw);
    case "elected": {
      const { leader, followers, outdated } = statement;
      const began = states.find(({ sid, to }) => sid === leader && to === "LEADING");
      // A follower's state changes on the line after its decision.
      const isFollower = (sid: number) =>
        [last, last + 1].some((line) => raw.stateAt(sid, line) === "FOLLOWING" && raw.leaderOf(sid, line) === leader);
      const supported = (sid: number) =>
        raw.leaderOf(sid, began?.line ?? 0) ?? raw.voteAt(sid, began?.line ?? 0)?.leader;
      const dead = statement.voters.filter((sid) => raw.stateAt(sid, began?.line ?? 0) === "DOWN");
      return {
        ...checkElection(statement, raw),
        "it became LEADING": began !== undefined,
        "the followers follow it": followers.every(isFollower),
        "the voters that are down are named": raw.isLog || String(statement.down) === String(dead),
        "outdated voters support another server": outdated.every((sid) => supported(sid) !== leader),
      };
    }
    case "follows":
    case "joins": {
      const { sids, leader, observes } = statement;
      const via = statement.kind === "joins" ? "joined" : "quorum";
      const isSitting = (line: number) => statement.kind === "joins" && raw.hasServed(leader, line);
      const leaderState = statement.kind === "follows" ? statement.leaderState : undefined;
      return {
        "these servers decided": haveSameServers(sids, decisions),
        "they chose this other server":
          !sids.includes(leader) &&
          decisions.every((one) => one.leader === leader && (one.via === via || isSitting(one.line))),
        "they took this role": decisions.every(({ sid, line }) => {
          return raw.all("state", sid).find((one) => one.line > line)?.to === (observes ? "OBSERVING" : "FOLLOWING");
        }),
        "the chosen server was in this state":
          !leaderState || decisions.every(({ line }) => raw.stateAt(leader, line) === leaderState),
      };
    }
    case "tried-first":
      return checkWrongTurn(statement, last, raw);
    case "serves": {
      const phase = raw.on("phase", events).find(({ sid, phase }) => sid === statement.leader && phase === "broadcast");
      const { afterMs } = statement;
      const isFirst = !before.some(({ kind }) => kind === "serves") && raw.header.cluster.leader == null && !raw.isLog;
      return {
        "the leader serves": phase !== undefined && raw.stateAt(statement.leader, phase.line) === "LEADING",
        "the time until the first leader serves is given": isFirst
          ? afterMs === undefined
            ? !hasLookedIn(statement, raw)
            : afterMs === (phase?.t ?? 0) - (states[0]?.t ?? 0)
          : afterMs === undefined,
      };
    }
    case "outage": {
      const { leader, began, ended, ms } = statement.outage;
      const commits = raw.all("commit").filter(({ t }) => t > began && t < ended);
      return {
        "the leader serves at its end":
          raw.hasServed(leader, last) || raw.hasServed(leader, raw.events.findLast(({ t }) => t <= ended)?.line ?? 0),
        "its length fits": ms <= ended - began,
        // During an outage, only writes proposed before it may be committed, because their acknowledgements may still
        // be in transit.
        "no new write was committed": commits.every(({ zxid }) =>
          raw.all("propose").some((one) => one.t <= began && one.zxid >= zxid),
        ),
      };
    }
    case "keeps-quorum": {
      const { leader, support } = statement;
      const changes = raw.all("state").filter(({ line }) => raw.stepAt(line) === statement.step);
      const follows = (sid: number) => raw.stateAt(sid, last) === "FOLLOWING" && raw.leaderOf(sid, last) === leader;
      const supporters = raw.header.cluster.servers.filter(({ sid }) => sid === leader || follows(sid));
      return {
        "a follower failed": changes.some(({ from, to }) => from === "FOLLOWING" && to === "DOWN"),
        "the leader stays": raw.stateAt(leader, last) === "LEADING" && changes.every(({ sid }) => sid !== leader),
        "it has this quorum":
          support.have >= support.need && (support.unit === "weight" || support.have <= supporters.length),
      };
    }
    case "two-leaders":
      return checkTwoLeaders(statement, raw);
    case "stuck":
      return checkStuck(statement, last, raw);
    case "no-quorum": {
      const tallies = statement.sids.flatMap((sid) => raw.last("tally", sid, last) ?? []);
      const most = tallies
        .map(({ supporters }) => supporters)
        .reduce((best, one) => (raw.count(one, last).have > raw.count(best, last).have ? one : best), []);
      return {
        "they are LOOKING": statement.sids.every((sid) => raw.stateAt(sid, last) === "LOOKING"),
        ...checkVotesAreNeeded(last, raw),
        "none has a quorum": tallies.length === statement.sids.length && tallies.every(({ quorum }) => !quorum),
        "the count is right": isCountTrue(statement.support, most, last, raw),
      };
    }
    case "down":
      return {
        "these servers went down": haveSameServers(statement.sids, states),
        "the reason and role are right": states.every(({ to, from, reason }) => {
          return to === "DOWN" && reason === statement.reason && (from === "LEADING") === statement.wasLeading;
        }),
      };
    case "seen":
      return {
        "they are in this state":
          haveSameServers(statement.sids, states) && states.every(({ to }) => to === statement.state),
      };
    case "members": {
      const format = (one: Partial<typeof statement.change> = {}) =>
        [one.voters, one.observers, one.inferred].join(";");
      return { "these are the members": format(raw.on("members", events)[0]) === format(statement.change) };
    }
    case "takes-over":
      return {
        "it took over": states.some(
          ({ sid, to, reason }) => sid === statement.leader && to === "LEADING" && reason === "reconfigured",
        ),
      };
    case "repeats":
      return { "the step repeats": raw.on("settled", events)[0]?.repeats === statement.ms };
    default:
      return checkWrite(statement, raw);
  }
}

/** Returns whether any server became LOOKING earlier in the same scenario step as this item of the explanation. */
function hasLookedIn({ step, events }: StepStatement, raw: RawTrace): boolean {
  const from = raw.all("step")[step - 1]?.line ?? 0;
  return raw.all("state").some(({ to, line }) => to === "LOOKING" && line > from && line < (events.at(-1) ?? 0));
}

function checkVoteChange({ sids, vote, was, rule, events }: Statement<"vote-changed">, raw: RawTrace): Conditions {
  const casts = raw.on("vote", events).sort((a, b) => a.sid - b.sid);
  const heldBefore = (at: number) => {
    const { sid = 0, line = 0 } = casts[at] ?? {};
    const since = raw.last("state", sid, line)?.line ?? 0;
    return raw.all("vote", sid).filter((one) => one.line > since && one.line < line);
  };
  return {
    "these servers cast this vote": haveSameServers(sids, casts) && casts.every((one) => isSameVote(one.vote, vote)),
    "they held the earlier votes": was.every((old, at) => heldBefore(at).some((one) => isSameVote(one.vote, old))),
    "this rule decided": was.every(
      (old) => (isSameVote(old, vote) ? undefined : (winningField(vote, old) ?? "restart")) === rule,
    ),
  };
}

export function checkWait(
  { sid, ms, events }: Pick<Statement<"waited">, "sid" | "ms" | "events">,
  raw: RawTrace,
): Conditions {
  const [[tally], [decision]] = [raw.on("tally", events), raw.on("decide", events)];
  if (!tally || !decision) return { "a tally and a decision are cited": false };
  return {
    "it had a quorum": tally.sid === sid && tally.quorum && decision.sid === sid,
    "it kept its vote": (raw.last("vote", sid, decision.line)?.line ?? 0) < tally.line,
    "the time is right": decision.t - tally.t === ms,
  };
}

export function checkTwoLeaders(
  { sids, ms, isOver }: Pick<Statement<"two-leaders">, "sids" | "ms" | "isOver">,
  raw: RawTrace,
): Conditions {
  const found = raw.overlaps().filter((one) => sids.every((sid) => one.sids.includes(sid)) && one.ms === ms);
  return { "they were LEADING together for this long": found.some(({ to }) => to < raw.lastLine === isOver) };
}

/**
 * Returns the periods with several leaders that the explanation must report. In logs, a leader that has no later event
 * may have crashed unnoticed, so it is not counted. Nor is one whose next state only the others' logs show.
 */
export function findCertainOverlaps(raw: RawTrace) {
  return raw.overlaps().filter(({ sids, from }) => {
    const isAlive = (sid: number) => {
      const next = raw.all("state", sid).find(({ line }) => line > from);
      return next
        ? next.reason !== "crash" && next.reason !== "heard"
        : raw.timeAt(from) - (raw.last("state", sid, from)?.t ?? Number.NEGATIVE_INFINITY) < 1000;
    };
    return !raw.isLog || sids.every(isAlive);
  });
}

/**
 * Returns the new leaders and the periods with several leaders that the explanation fails to report. Repetitions in a
 * scenario step that repeats forever may be omitted.
 */
function findOmissions(statements: readonly StepStatement[], raw: RawTrace): string[] {
  const overlaps = findCertainOverlaps(raw).filter(
    ({ ms }) => !statements.some((one) => one.kind === "two-leaders" && one.ms === ms),
  );
  const mayRepeat =
    raw.all("settled").some(({ repeats }) => repeats) ||
    raw.all("state").some(({ reason }) => reason === "leader-behind");
  const leaders = raw.all("state").filter(({ to, line }) => {
    return (
      to === "LEADING" &&
      !mayRepeat &&
      !statements.some(({ kind, events }) => kind !== "two-leaders" && events.includes(line))
    );
  });
  return [
    ...overlaps.map(({ sids, from }) => `omitted: ${sids} are LEADING together from line ${from}`),
    ...leaders.map(({ sid, line }) => `omitted: S${sid} becomes LEADING on line ${line}`),
  ];
}
