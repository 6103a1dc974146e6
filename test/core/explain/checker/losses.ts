/**
 * Recomputes from the trace who leads at the end and why the other servers do not, and checks the explanation against
 * that.
 */

import type { Answer, Criterion, Explanation, Field, Loss } from "../../../../src/core/explain/explanation.ts";
import type { TraceServer, Vote } from "../../../../src/core/trace/format/events.ts";
import { assertEqual, assertTrue, checkLines, findLastCitedEvent, type NumberedEvent } from "./assertions.ts";
import { checkNumbers, electionsOf } from "./common-checks.ts";
import { canWin, compare, groupsOf, participants, sameVote, serverOf, supportOf } from "./quorums.ts";
import { type ReferenceModel, reachable } from "./reference-model.ts";

/** A vote that a server cast for itself, with the time at which the server had become LOOKING. */
interface OwnVote {
  readonly line: number;
  readonly vote: Vote;
  readonly began: number;
}

/**
 * Returns the decision by which the leader last won an election. This is its own decision, or that of the first
 * follower that decided before the leader's finalizeWait ended and so told it. A returning leader also learns from its
 * followers that it leads, but that is not a new election.
 */
function findWinningDecision(reading: ReferenceModel, leader: number): NumberedEvent<"decide"> | undefined {
  const elections = electionsOf(reading, leader, reading.lastLine + 1);
  const { decision, began } = reading.server(leader, reading.lastLine);
  const newElection = elections.find(
    ({ line, event }) => line > (began?.line ?? 0) && event.electionEpoch === decision?.electionEpoch,
  );
  const own = elections.filter(({ event }) => event.sid === leader).at(-1);
  return decision?.via === "joined" && newElection ? newElection : own;
}

/** Returns the votes that a server cast for itself. */
function ownVotes(reading: ReferenceModel, sid: number): OwnVote[] {
  return reading.events.flatMap(({ line, event }): OwnVote[] =>
    event.type === "vote" && event.by === "initial" && event.sid === sid && event.vote.leader !== null
      ? [{ line, vote: event.vote, began: reading.server(sid, line).began?.t ?? event.t }]
      : [],
  );
}

/**
 * Returns a server's vote for itself that the explanation may compare with the winner's, for a given decision. It is
 * the vote from the server's current election or, if it is in none, the first that it casts later. A server that
 * already follows that leader decided earlier, so its previous vote counts. If it decided on another leader in the same
 * election, either vote is accepted.
 */
function findComparableVotes(
  reading: ReferenceModel,
  sid: number,
  { line, event }: NumberedEvent<"decide">,
): (OwnVote | undefined)[] {
  const { state, decision } = reading.server(sid, line);
  const all = ownVotes(reading, sid);
  const before = all.filter((own) => own.line < line).at(-1);
  const later = all.find((own) => own.line > line);
  if (state === "LOOKING" || decision?.leader === event.leader) return [before];
  return decision?.electionEpoch === event.electionEpoch ? [before, later] : [later];
}

/** Returns the vote for itself with which a server began the election in which it adopted the winner's vote. */
function findInitialVote(
  reading: ReferenceModel,
  sid: number,
  { line, event }: NumberedEvent<"decide">,
): Vote | undefined {
  const came = reading.events.filter(
    (other) =>
      other.line <= line &&
      (other.event.type === "vote" || other.event.type === "decide") &&
      other.event.sid === sid &&
      sameVote(other.event.vote, event.vote),
  );
  const at = came.at(-1)?.line ?? 0;
  return ownVotes(reading, sid)
    .filter((own) => own.line <= at)
    .at(-1)?.vote;
}

/**
 * Checks the explanation's main answer (who leads at the end) against the trace.
 *
 * @throws Error if the answer is false
 */
export function checkAnswer(answer: Answer, reading: ReferenceModel): void {
  checkLines(answer.events, reading, true);
  const { leader } = reading;
  if (answer.kind === "none") {
    // The answer may be "no leader" even if a server is LEADING, provided that no quorum follows that server.
    assertTrue(leader === null || leader === undefined || reading.result?.leader === null, `${leader} leads`);
    checkNone(answer, reading);
    return;
  }
  assertTrue(reading.server(answer.leader, reading.lastLine).state === "LEADING", "the leader is LEADING in the end");
  if (leader !== undefined) assertEqual(answer.leader, leader, "leader");
  const last = reading.server(answer.leader, reading.lastLine).decision;
  const won = findWinningDecision(reading, answer.leader)?.event.electionEpoch === last?.electionEpoch;
  const kind = last === undefined ? "in-office" : last.via === "quorum" || won ? "elected" : "reported";
  assertEqual(answer.kind, kind, "how the server became leader");
  if (answer.kind === "reported") assertEqual(answer.told, last?.supporters, "servers that reported it as the leader");
  if (answer.kind === "elected") checkElected(answer, reading);
}

function checkElected(answer: Extract<Answer, { kind: "elected" }>, reading: ReferenceModel): void {
  const decision = findLastCitedEvent(answer.events, reading, "decide", ({ leader }) => leader === answer.leader);
  assertEqual(decision.line, findWinningDecision(reading, answer.leader)?.line, "its last election");
  const { electionEpoch, t, vote, supporters } = decision.event;
  const claimed = {
    electionEpoch: answer.electionEpoch,
    t: answer.t,
    vote: answer.vote,
    supporters: answer.supporters,
  };
  assertEqual(claimed, { electionEpoch, t, vote, supporters }, "election");
  assertEqual(answer.support, supportOf(reading.cluster, supporters), "support");
  if (reading.result) assertEqual(answer.inOffice, reading.result.leader === answer.leader, "in office");
  checkField(answer.field, answer.by, decision, reading);
}

function checkField(field: Field, by: string | null, decision: NumberedEvent<"decide">, reading: ReferenceModel): void {
  const { vote, supporters, leader } = decision.event;
  const own = (sid: number) => (sid === leader && forgot ? vote : findInitialVote(reading, sid, decision));
  // The leader may have won with a vote from before its crash, which other servers still held. That vote has a zxid
  // that the leader had only in memory.
  const first = findInitialVote(reading, leader, decision);
  const crashed = reading.events.some(
    ({ event, line }) => event.type === "state" && event.sid === leader && event.to === "DOWN" && line < decision.line,
  );
  const forgot = first !== undefined && crashed && first.zxid < vote.zxid && (vote.zxid & 0xffff_ffffn) === 0n;
  assertTrue(field.sids.includes(leader), "the winner is among the candidates");
  for (const sid of supporters) {
    // A supporter need not be listed as a candidate if votes were so slow that it has started a new election since.
    const still = canWin(serverOf(reading.cluster, sid)) && sameVote(reading.server(sid, decision.line).vote, vote);
    assertTrue(field.sids.includes(sid) || !still, `supporter ${sid} is among the candidates`);
  }
  for (const sid of field.sids) {
    const ended = reading.events.some(
      ({ event }) =>
        (event.type === "vote" || event.type === "decide") && event.sid === sid && sameVote(event.vote, vote),
    );
    assertTrue(ended, `${sid} adopted the winner's vote`);
  }
  const epochs = field.sids.map((sid) => own(sid)?.peerEpoch ?? -1);
  const highestEpoch = field.sids.filter((_, at) => epochs[at] === Math.max(...epochs));
  assertEqual(field.highestEpoch, highestEpoch, "highest peerEpoch");
  const zxids = highestEpoch.map((sid) => own(sid)?.zxid ?? -1n);
  const highestZxid = highestEpoch.filter((_, at) => zxids.every((zxid) => zxid <= (zxids[at] ?? -1n)));
  assertEqual(field.highestZxid, highestZxid, "highest zxid");
  const unknown = field.sids.some((sid) => own(sid) === undefined);
  const decisive = highestEpoch.length === 1 ? "peerEpoch" : highestZxid.length === 1 ? "zxid" : "sid";
  const alone = supporters.length === 1 ? "only" : null;
  assertEqual(by, unknown ? null : field.sids.length === 1 ? alone : decisive, "the deciding rule");
  if (by === "sid") assertEqual(leader, Math.max(...highestZxid), "the highest sid");
  if (by === "peerEpoch" || by === "zxid")
    assertEqual([leader], by === "zxid" ? highestZxid : highestEpoch, "the highest");
  const up = participants(reading.cluster).filter(
    (server) => canWin(server) && reading.server(server.sid, decision.line).state !== "DOWN",
  );
  assertEqual(
    field.everybody,
    up.every(({ sid }) => field.sids.includes(sid)),
    "whether every eligible server that is up is a candidate",
  );
  const others = reading.cluster.servers.filter(
    (server) => !canWin(server) && reading.server(server.sid, decision.line).state !== "DOWN",
  );
  assertEqual(
    field.unable,
    others.map(({ sid }) => sid),
    "servers that could not have won",
  );
}

function checkNone(answer: Extract<Answer, { kind: "none" }>, reading: ReferenceModel): void {
  const { cluster, lastLine } = reading;
  assertEqual(answer.looking, reading.inState("LOOKING"), "servers that are LOOKING");
  const up = participants(cluster).filter(({ sid }) => reading.server(sid, lastLine).state !== "DOWN");
  const sids = up.map(({ sid }) => sid);
  assertEqual(answer.up, sids, "participants that are up");
  assertEqual(answer.support, supportOf(cluster, sids), "support of the participants that are up");
  assertEqual(answer.groups, groupsOf(cluster, sids), "groups");
  const counts = listLookingVotes(reading);
  if (!answer.best) {
    assertTrue(
      counts.every(({ supporters }) => supporters.length === 0),
      "a LOOKING server has support",
    );
    return;
  }
  const { vote, supporters, support } = answer.best;
  assertEqual(support, supportOf(cluster, supporters), "support of the best");
  const most = Math.max(...counts.map((count) => supportOf(cluster, count.supporters).have));
  assertEqual(support.have, most, "most support");
  const found = counts.some((count) => sameVote(count.vote, vote) && count.supporters.join() === supporters.join());
  assertTrue(found, "a LOOKING server counted these supporters");
}

/**
 * Returns the vote of each voter that is LOOKING at the end, with the supporters that it has counted for that vote.
 */
function listLookingVotes(reading: ReferenceModel): { vote: Vote; supporters: readonly number[] }[] {
  const voters = participants(reading.cluster).map(({ sid }) => reading.server(sid, reading.lastLine));
  return voters.flatMap(({ state, vote, tally }) =>
    state === "LOOKING" && vote !== null && vote.leader !== null ? [{ vote, supporters: tally?.supporters ?? [] }] : [],
  );
}

/**
 * Checks that the explanation says, for every server except the leader, why it lost.
 *
 * @throws Error if a server is missing or extra
 */
export function checkAllLosersListed({ others, answer }: Explanation, { cluster }: ReferenceModel): void {
  const leader = answer.kind === "none" ? undefined : answer.leader;
  const expected = cluster.servers.map(({ sid }) => sid).filter((sid) => sid !== leader);
  assertEqual(
    others.map(({ sid }) => sid),
    expected,
    "servers that did not win",
  );
}

/**
 * Checks the explanation's reason why one server did not become leader.
 *
 * @throws Error if a different reason applies first
 */
export function checkLoss(loss: Loss, answer: Answer, reading: ReferenceModel): void {
  checkLines(loss.events, reading);
  const server = serverOf(reading.cluster, loss.sid);
  assertTrue(server !== undefined, "a configured server");
  if (loss.own && loss.winner && loss.comparison) {
    checkNumbers(loss.comparison, loss.own, loss.winner);
    assertEqual(loss.comparison.rule, compare(loss.own, loss.winner).by, "first number that differs");
  }
  if (loss.own && loss.winner) assertTrue(loss.comparison !== undefined, "both votes are known and compared");
  if (answer.kind === "none") checkNobodyWon(loss, server, answer, reading);
  else {
    const decision = findWinningDecision(reading, answer.leader);
    if (decision) checkLost(loss, server, decision, reading);
    else checkNoElection(loss, server, reading);
  }
}

/** Returns a reason for losing that does not depend on votes: the server is down, is an observer, or has weight 0. */
function findBasicReason(server: TraceServer, down: boolean): Criterion | undefined {
  if (server.role === "observer") return "observer";
  if (down) return "down";
  return server.weight === 0 ? "weight" : undefined;
}

function checkNoElection(loss: Loss, server: TraceServer, reading: ReferenceModel): void {
  const down = reading.server(server.sid, reading.lastLine).state === "DOWN";
  assertEqual(loss.criterion, findBasicReason(server, down) ?? "no-election", "criterion");
  assertEqual(loss.winner, null, "nobody won");
}

function checkLost(loss: Loss, server: TraceServer, decision: NumberedEvent<"decide">, reading: ReferenceModel): void {
  const { sid } = server;
  const { state } = reading.server(sid, decision.line);
  const casts = reading.events.some(
    ({ line, event }) => line > decision.line && event.type === "vote" && event.sid === sid,
  );
  // A server that had crashed before the decision lost because of the crash, whatever it voted before or afterwards.
  const crashed = reading.events.some(
    ({ line, event }) => line <= decision.line && event.type === "state" && event.sid === sid && event.to === "DOWN",
  );
  if (state === "DOWN" && crashed) {
    assertEqual(
      { criterion: loss.criterion, own: loss.own, winner: loss.winner },
      { criterion: findBasicReason(server, true), own: null, winner: decision.event.vote },
      "crashed",
    );
    return;
  }
  const stands = findComparableVotes(reading, sid, decision);
  const own = stands.find((one) => sameVote(one?.vote ?? null, loss.own)) ?? stands[0];
  assertEqual(loss.winner, decision.event.vote, "vote of the winner");
  assertEqual(loss.own, own?.vote ?? null, "its own vote");
  const first = findBasicReason(server, state === "DOWN" && !casts);
  if (first) {
    assertEqual(loss.criterion, first, "criterion");
    return;
  }
  if (!own) {
    const away = state !== "LOOKING" && state !== "DOWN";
    assertTrue(
      loss.criterion === "unknown" || (away && loss.criterion === "cut-off"),
      `${loss.criterion} without a vote of its own`,
    );
    return;
  }
  assertTrue(loss.events.includes(own.line), `line ${own.line} has its own vote`);
  const { order, by } = compare(own.vote, decision.event.vote);
  const reasons = findCutOffReasons(reading, sid, decision);
  const late = reasons.length === 0;
  const isHeldBack =
    (reasons.includes("partition") || reasons.includes("pause")) && !couldBeReceived(reading, sid, own.line, decision);
  // It still led or followed after another election, so nobody compared its vote in this one.
  const tookNoPart = reasons[0] === "away" && own.line > decision.line && !decision.event.supporters.includes(sid);
  const isKept = isHeldBack || tookNoPart;
  assertEqual(
    loss.criterion,
    order < 0 && !isKept ? by : late ? "late" : "cut-off",
    `criterion (own ${order < 0 ? "worse" : "better"}, ${reasons})`,
  );
  if (loss.criterion === "late") {
    assertEqual({ began: loss.began, decided: loss.decided }, { began: own.began, decided: decision.event.t }, "late");
    const leaderBegan = reading.server(decision.event.sid, decision.line).began?.t;
    if (loss.leaderBegan !== undefined) {
      assertEqual(loss.leaderBegan, leaderBegan, "when the leader became LOOKING");
      assertTrue(own.began < loss.leaderBegan, "it had voted before");
    }
  }
  if (loss.criterion === "cut-off")
    assertTrue(loss.how !== undefined && reasons.includes(loss.how), `how: ${reasons}, not ${loss.how}`);
}

/**
 * Whether other servers could have received a server's vote before the leader's decision: the vote had time to arrive,
 * or some server reaches both of them.
 */
function couldBeReceived(
  reading: ReferenceModel,
  sid: number,
  cast: number,
  { line, event }: NumberedEvent<"decide">,
): boolean {
  const world = reading.world(line);
  const since = reading.events.findLast((step) => {
    const action = step.event.type === "step" ? (step.event.action as Record<string, unknown>) : {};
    const pauses = Array.isArray(action["pause"]) && action["pause"].includes(sid);
    return (
      step.line < line && (world.paused.has(sid) && reachable(world, sid, event.leader) ? pauses : action["partition"])
    );
  });
  if (event.supporters.includes(sid) || cast < (since?.line ?? 0)) return true;
  if (reachable(world, sid, event.leader)) return false;
  return reading.cluster.servers.some((other) => {
    const isUp = reading.server(other.sid, line).state !== "DOWN" && !world.paused.has(other.sid);
    return isUp && other.sid !== sid && reachable(world, sid, other.sid) && reachable(world, other.sid, event.leader);
  });
}

/**
 * Returns the reasons, such as a network partition, why a server's vote could not be received before the leader's
 * decision.
 */
function findCutOffReasons(
  reading: ReferenceModel,
  sid: number,
  { line, event }: NumberedEvent<"decide">,
): NonNullable<Loss["how"]>[] {
  const { state, began } = reading.server(sid, line);
  const reasons: NonNullable<Loss["how"]>[] = [];
  if (state === "DOWN") return reasons;
  const world = reading.world(line);
  if (!reachable(world, sid, event.leader)) reasons.push("partition");
  if (world.paused.has(sid)) reasons.push("pause");
  const lost = reading.events.some(
    (sent) =>
      sent.event.type === "send" &&
      sent.event.lost === true &&
      sent.event.sid === sid &&
      event.supporters.includes(sent.event.to) &&
      sent.line < line &&
      sent.line > (began?.line ?? line),
  );
  if (state === "LOOKING" && lost) reasons.push("loss");
  if (state !== "LOOKING") reasons.push("away");
  return reasons;
}

function checkNobodyWon(
  loss: Loss,
  server: TraceServer,
  answer: Extract<Answer, { kind: "none" }>,
  reading: ReferenceModel,
): void {
  const { sid } = server;
  const known = reading.server(sid, reading.lastLine);
  const best = answer.best?.vote;
  assertEqual(loss.winner, best ?? null, "best supported vote");
  const first = findBasicReason(server, known.state === "DOWN");
  if (first) {
    assertEqual(loss.criterion, first, "criterion");
    return;
  }
  const own = known.initial;
  if (!best && loss.criterion !== "unknown") {
    assertEqual(loss.criterion, "short", "criterion");
    return;
  }
  if (!own) {
    assertTrue(["unknown", "cut-off"].includes(loss.criterion), `${loss.criterion} without a vote of its own`);
    return;
  }
  if (!best || best.leader === sid) {
    assertEqual(loss.criterion, "short", "criterion");
    return;
  }
  assertEqual(loss.own, own, "its own vote");
  const { order, by } = compare(own, best);
  const isApart = best.leader !== null && !reachable(reading.world(reading.lastLine), sid, best.leader);
  // If a network partition separates the server from the best candidate, their votes were never compared.
  if (isApart) assertEqual([loss.criterion, loss.how], ["cut-off", "partition"], "criterion");
  else if (order < 0) assertEqual(loss.criterion, by, "criterion");
  else assertTrue(["late", "cut-off", "short"].includes(loss.criterion), `its own vote is better, ${loss.criterion}`);
}
