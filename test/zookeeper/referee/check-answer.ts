/**
 * Checks the short explanation's main answer and its final text against the raw trace
 * events.
 */

import type { AnswerStatement } from "../../../src/zookeeper/explain/short/who-leads.ts";
import { checkElection, checkTwoLeaders, findCertainOverlaps } from "./check-steps.ts";
import { type Conditions, isCountTrue, listFaults } from "./conditions.ts";
import { type RawTrace, winningField } from "./raw-trace.ts";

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
  { sids, ms, isTotal = false }: Extract<AnswerStatement, { kind: "two-leaders" }>,
  raw: RawTrace,
): Conditions {
  const periods = raw.overlaps().filter((one) => String(one.sids) === String(sids));
  return {
    "they were LEADING together for this long in total": periods.reduce((sum, one) => sum + one.ms, 0) === ms,
    "a sum is called a total": isTotal === periods.length > 1,
    "every period has ended": periods.every(({ to }) => to < raw.lastLine),
  };
}

export function checkAnswerClaim(statement: AnswerStatement, raw: RawTrace): Conditions {
  const end = raw.lastLine;
  const inState = (...states: string[]) => raw.sids.filter((sid) => states.includes(raw.stateAt(sid, end)));
  const isQuorum = (sids: readonly number[]) => raw.isQuorum(sids, end);
  switch (statement.kind) {
    case "leads":
    case "leads-unelected": {
      const { leader, hasQuorum } = statement;
      const mayFollow = [
        leader,
        ...inState("unknown", "FOLLOWING").filter((sid) => (raw.leaderOf(sid, end) ?? leader) === leader),
      ];
      return {
        ...(statement.kind === "leads" && checkElection(statement, raw)),
        "it is the leader at the end":
          raw.result.leader === leader || (raw.isLog && ["LEADING", "unknown"].includes(raw.stateAt(leader, end))),
        "its quorum is described rightly": raw.result.leader === leader ? hasQuorum : hasQuorum || !isQuorum(mayFollow),
      };
    }
    case "won-by": {
      const { vote, by, tied } = statement;
      const others = raw.on("vote", statement.events).filter(({ sid }) => sid !== vote.leader);
      const fields = others.map((one) => winningField(vote, one.vote));
      const last = (["sid", "zxid", "peerEpoch"] as const).find((field) => fields.includes(field));
      return {
        "it beat every cited vote": !fields.includes(undefined),
        "this field decided last": last === by,
        "the tied servers lost by sid":
          by !== "sid" || others.every(({ sid }, at) => tied.includes(sid) === (fields[at] === "sid")),
      };
    }
    case "two-leaders":
      return statement.isOver ? checkOverlapTotal(statement, raw) : checkTwoLeaders(statement, raw);
    case "leader-unknown":
      return { "the trace names no leader": raw.isLog && raw.result.leader === null };
    case "no-leader":
      return {
        "the trace names no leader": raw.result.leader === null,
        "servers in an unknown state are no quorum": !isQuorum(inState("unknown")),
        "only these voters are up":
          statement.why !== "too-few" ||
          (inState("unknown").length === 0 &&
            isCountTrue(statement.support, inState("LOOKING", "FOLLOWING", "LEADING"), end, raw)),
        "a server counted this many votes":
          statement.why !== "split" ||
          raw.on("tally", statement.events).some((one) => isCountTrue(statement.support, one.supporters, end, raw)),
      };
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
