/**
 * Checks the short explanation's main answer and its final text against the raw trace
 * events.
 */

import type { Answer } from "../../../src/core/explain/explanation.ts";
import type { AnswerStatement } from "../../../src/core/explain/short/who-leads.ts";
import { checkElection, checkTwoLeaders, findCertainOverlaps } from "./check-steps.ts";
import { type Conditions, isCountTrue, listFaults } from "./conditions.ts";
import type { RawTrace } from "./raw-trace.ts";

export function checkAnswer(statements: readonly AnswerStatement[], raw: RawTrace): string[] {
  const isOmitted = findCertainOverlaps(raw).length > 0 && !statements.some(({ kind }) => kind === "two-leaders");
  const each = statements.flatMap((one) => listFaults(one, checkAnswerClaim(one, raw)));
  return isOmitted ? [...each, "omitted from the answer: two servers were LEADING together"] : each;
}

/**
 * Checks that the explanation's answer gives the total length of all periods in which the same servers were LEADING
 * together.
 */
function checkOverlapTotal(
  { sids, ms, events, isTotal = false }: Extract<AnswerStatement, { kind: "two-leaders" }>,
  raw: RawTrace,
): Conditions {
  // In logs, the answer may leave out a period that is not certain.
  const certain = findCertainOverlaps(raw).map(({ from }) => from);
  const isCounted = (from: number) => certain.includes(from) || events.includes(from);
  const periods = raw.overlaps().filter((one) => String(one.sids) === String(sids) && isCounted(one.from));
  return {
    "they were LEADING together for this long in total": periods.reduce((sum, one) => sum + one.ms, 0) === ms,
    "a sum is called a total": isTotal === periods.length > 1,
    "every period has ended": periods.every(({ to }) => to < raw.lastLine),
  };
}

function serversInState(raw: RawTrace, ...states: string[]): number[] {
  return raw.sids.filter((sid) => states.includes(raw.stateAt(sid, raw.lastLine)));
}

function isLeaderAtEnd(leader: number, raw: RawTrace): boolean {
  return (
    raw.result.leader === leader || (raw.isLog && ["LEADING", "unknown"].includes(raw.stateAt(leader, raw.lastLine)))
  );
}

function checkNoLeader(raw: RawTrace): Conditions {
  return {
    "the trace names no leader": raw.result.leader === null,
    "servers in an unknown state are no quorum": !raw.isQuorum(serversInState(raw, "unknown"), raw.lastLine),
  };
}

function checkWholeAnswer(answer: Answer, raw: RawTrace): Conditions {
  const { events } = answer;
  const end = raw.lastLine;
  if (answer.kind === "none") {
    const { support, best, mayBeUp } = answer;
    const up = serversInState(raw, "LOOKING", "FOLLOWING", "LEADING");
    if (support.have < support.need) {
      const unknown = serversInState(raw, "unknown").filter((sid) => raw.votersAt(end).includes(sid));
      if (mayBeUp) return { ...checkNoLeader(raw), "these voters are unknown": String(mayBeUp) === String(unknown) };
      const isCountKnown = unknown.length === 0;
      return { ...checkNoLeader(raw), "only these voters are up": isCountKnown && isCountTrue(support, up, end, raw) };
    }
    return {
      ...checkNoLeader(raw),
      "a server counted this many votes":
        !best || raw.on("tally", events).some((one) => isCountTrue(best.support, one.supporters, end, raw)),
    };
  }
  const { leader } = answer;
  const conditions = { "it is the leader at the end": isLeaderAtEnd(leader, raw) };
  if (answer.kind !== "elected") return conditions;
  const { sids: voters, support } = answer.voted ?? { sids: answer.supporters, support: answer.support };
  return { ...conditions, ...checkElection({ leader, voters, support, events }, raw) };
}

export function checkAnswerClaim(statement: AnswerStatement, raw: RawTrace): Conditions {
  const end = raw.lastLine;
  switch (statement.kind) {
    case "answer":
      return checkWholeAnswer(statement.answer, raw);
    case "without-quorum": {
      const { leader } = statement;
      const mayFollow = serversInState(raw, "unknown", "FOLLOWING").filter(
        (sid) => (raw.leaderOf(sid, end) ?? leader) === leader,
      );
      return {
        "it is the leader at the end": isLeaderAtEnd(leader, raw),
        "no quorum follows it": raw.result.leader !== leader && !raw.isQuorum([leader, ...mayFollow], end),
      };
    }
    case "two-leaders":
      return statement.isOver ? checkOverlapTotal(statement, raw) : checkTwoLeaders(statement, raw);
    case "leader-unknown":
      return { "the trace names no leader": raw.isLog && raw.result.leader === null };
    case "refusing": {
      const refusing = raw.result.servers.filter(({ refuses }) => refuses).map(({ sid }) => sid);
      return {
        "these servers refuse connections": String(statement.sids) === String(refusing),
        "they are a quorum": raw.isQuorum(statement.sids, end),
      };
    }
    case "no-leader":
      return checkNoLeader(raw);
    case "undecided":
      return {
        "a quorum agrees": raw
          .on("tally", statement.events)
          .some(({ quorum, vote }) => quorum && vote.leader === statement.candidate),
      };
    case "last-seen":
      return { "they end in this state": statement.sids.every((sid) => raw.stateAt(sid, end) === statement.state) };
  }
}

/**
 * Checks the details that appear only in the explanation's English text, such as the length of the wait for a better
 * vote.
 */
export function checkText(text: string, raw: RawTrace): string[] {
  const line = text.replace(/\s+/g, " ");
  const waits = [...line.matchAll(/has had a quorum for ([\d.]+) (m?s)\b/g)].map(
    ([, n, unit]) => Number(n) * (unit === "s" ? 1000 : 1),
  );
  const { finalizeWait = 200 } = (raw.header.cluster["timing"] ?? {}) as { finalizeWait?: number };
  const hasCrashPoint = raw.all("step").some(({ action }) => action["at"] !== undefined);
  return listFaults(
    { kind: "text", events: [] },
    {
      "no value is missing": !/undefined|NaN|\bnull\b|\[object/.test(line),
      "a wait is about as long as finalizeWait, unless the text says why not": waits.every(
        (ms) => ms <= finalizeWait * 1.1,
      ),
      "a crash during synchronization is in the trace": hasCrashPoint || !/ had [^.]*and crashed/.test(line),
    },
  );
}
