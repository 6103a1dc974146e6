/**
 * Checks why servers lost, and why servers stay LOOKING, against the raw events. It imports only types from src/, and
 * has its own model of the network and of quorums.
 */

import type { LossReason, LossStatement } from "../../../src/core/explain/losses/statements.ts";
import type { TraceLine, Vote } from "../../../src/core/trace/format/events.ts";
import type { Obstacle, Stuck } from "../../../src/core/trace/trackers/stuck-servers.ts";
import { isSameVote, type Numbered, type RawTrace, winningField } from "./raw-trace.ts";

interface Count {
  readonly have: number;
  readonly need: number;
  readonly of: number;
}

interface RawLink {
  readonly from?: number;
  readonly to?: number;
  readonly loss?: number;
  readonly latency?: unknown;
}

/** The ensemble just after one line of the trace. */
export class Moment {
  readonly raw: RawTrace;
  readonly line: number;

  constructor(raw: RawTrace, line: number) {
    this.raw = raw;
    this.line = line;
  }

  state(sid: number) {
    return this.raw.stateAt(sid, this.line);
  }

  get running(): number[] {
    return this.raw.sids.filter((sid) => this.state(sid) !== "DOWN" && !this.raw.isPausedAt(sid, this.line));
  }

  /** The servers that are LEADING and connected to a quorum. */
  get leaders(): number[] {
    const leading = this.running.filter((sid) => this.state(sid) === "LEADING");
    return leading.filter((sid) => this.isQuorum(this.running.filter((other) => this.areConnected(sid, other))));
  }

  isPartitioned(a: number, b: number): boolean {
    const sides = this.#stepsSinceHeal.findLast(({ partition }) => partition)?.["partition"] as number[][] | undefined;
    return a !== b && sides !== undefined && !sides.some((side) => side.includes(a) && side.includes(b));
  }

  isCut(from: number, to: number): boolean {
    const { cut = [], slow = [] } = networkOf(this.raw);
    const later = this.#stepsSinceHeal.flatMap((action) => (action["cut"] ?? []) as RawLink[]);
    const isLossy = slow.findLast((link) => link.loss !== undefined && connects(link, from, to))?.loss === 1;
    return from !== to && (isLossy || [...cut, ...later].some((link) => connects(link, from, to)));
  }

  hears(to: number, from: number): boolean {
    return !this.isPartitioned(from, to) && !this.isCut(from, to);
  }

  areConnected(a: number, b: number): boolean {
    return this.hears(a, b) && this.hears(b, a);
  }

  /** Per group, in group order. Empty without groups. */
  weigh(sids: readonly number[]): Count[] {
    const voters = this.raw.header.cluster.servers.filter((one) => one.role === "participant" && one.weight !== 0);
    const sum = (some: typeof voters) => some.reduce((total, { weight = 1 }) => total + weight, 0);
    return [...new Set(voters.flatMap(({ group }) => group ?? []))]
      .sort((a, b) => a - b)
      .map((group) => voters.filter((one) => one.group === group))
      .map((members) => toCount(sum(members.filter(({ sid }) => sids.includes(sid))), sum(members)));
  }

  count(sids: readonly number[]): Count {
    const [groups, voters] = [this.weigh(sids), this.raw.votersAt(this.line)];
    if (groups.length > 0) return toCount(groups.filter(({ have, need }) => have >= need).length, groups.length);
    return toCount(voters.filter((sid) => sids.includes(sid)).length, voters.length);
  }

  isQuorum(sids: readonly number[]): boolean {
    const { have, need } = this.count(sids);
    return have >= need;
  }

  get #stepsSinceHeal() {
    const actions = this.raw.all("step").flatMap(({ line, action }) => (line <= this.line ? [action] : []));
    return actions.slice(actions.findLastIndex(({ heal }) => heal) + 1);
  }
}

const toCount = (have: number, of: number): Count => ({ have, need: Math.floor(of / 2) + 1, of });
const show = (counts: readonly Count[]) => counts.map(({ have, need, of }) => `${have} ${need} ${of}`).join();
const connects = (link: RawLink, from: number, to: number) => (link.from ?? from) === from && (link.to ?? to) === to;

function networkOf({ header }: RawTrace) {
  return (header.cluster["network"] ?? {}) as { cut?: RawLink[]; slow?: RawLink[] };
}

function isTooFew(claim: Obstacle, sids: readonly number[], now: Moment): boolean {
  if (!("support" in claim) || now.isQuorum(sids)) return false;
  return show([claim.support, ...(claim.groups ?? [])]) === show([now.count(sids), ...now.weigh(sids)]);
}

export const obstacleChecks: Record<Obstacle["kind"], (sid: number, claim: Obstacle, now: Moment) => boolean> = {
  unreachable: (sid, claim, now) => "leader" in claim && !now.areConnected(sid, claim.leader),
  unconfirmed: (sid, _, now) => !now.isQuorum(now.running.filter((other) => other !== sid && now.hears(sid, other))),
  ahead: (sid, claim, { raw, line }) => {
    const accepted = (of: number) => {
      const { epoch = 0, acceptedEpoch = epoch } = raw.header.cluster.servers.find((one) => one.sid === of) ?? {};
      return raw.last("epoch", of, line)?.epoch ?? acceptedEpoch;
    };
    return "leader" in claim && accepted(sid) > accepted(claim.leader);
  },
  // Given time, such a server would join, unless messages are lost.
  "not-joined": (sid, claim, now) => "leader" in claim && now.areConnected(sid, claim.leader),
  "too-few": (_, claim, now) => isTooFew(claim, now.running, now),
  side: (sid, claim, now) =>
    now.leaders.length !== 1 &&
    now.isQuorum(now.running) &&
    isTooFew(
      claim,
      now.running.filter((other) => now.hears(sid, other)),
      now,
    ),
};

export function checkStuck({ sids, obstacle }: Stuck, line: number, raw: RawTrace): Record<string, boolean> {
  const now = new Moment(raw, line);
  const next = raw.events.find((event) => event.line > line);
  return {
    "the step ends here": next === undefined || next.type === "step",
    "they are running and LOOKING": sids.every((sid) => now.running.includes(sid) && now.state(sid) === "LOOKING"),
    "this server leads a quorum": !("leader" in obstacle) || String(now.leaders) === String(obstacle.leader),
    [`the obstacle is "${obstacle.kind}"`]: sids.every((sid) => obstacleChecks[obstacle.kind](sid, obstacle, now)),
  };
}

/** A server joins an existing leader without any votes, so it is wrong to blame their number. */
export function checkVotesAreNeeded(line: number, raw: RawTrace): Record<string, boolean> {
  return { "too few votes keep them LOOKING": raw.isLog || new Moment(raw, line).leaders.length !== 1 };
}

interface Loser {
  readonly sid: number;
  readonly claim: LossStatement;
  readonly raw: RawTrace;
  /** When the leader was elected, or else the end. */
  readonly at: Moment;
  readonly end: Moment;
  /** Undefined if the trace shows no election of the final leader. */
  readonly decision: Numbered<"decide"> | undefined;
  /** The cited vote of the server for itself. */
  readonly own: Numbered<"vote"> | undefined;
  /** The server that the winning or the best supported vote proposes. */
  readonly winner: number;
}

const serverOf = ({ raw, sid }: Loser) => raw.header.cluster.servers.find((one) => one.sid === sid);

function isMemberAt(one: Loser, line: number): boolean {
  const changed = one.raw.all("members").findLast((event) => event.line <= line);
  if (!changed) return serverOf(one)?.member !== false;
  return [...changed.voters, ...(changed.observers ?? [])].includes(one.sid);
}

/** In logs, a crash shows only afterwards: the log ends, or its next change reports a crash. */
function wasDown({ raw, sid, at }: Loser): boolean {
  const next = raw.all("state", sid).find(({ line }) => line > at.line);
  return at.state(sid) === "DOWN" || (raw.isLog && next?.reason === "crash");
}

/** Without a winner, a vote from the other side of a partition was never compared. */
function losesBy(field: string) {
  return ({ sid, own, claim, winner, decision, at }: Loser) => {
    if (!own || !claim.winner || (!decision && at.isPartitioned(sid, winner))) return false;
    return winningField(claim.winner, own.vote) === field;
  };
}

/** The server voted in time and its vote was better, but the leader decided without it. */
function isMissed({ own, decision, sid, at }: Loser): boolean {
  if (!own || !decision || own.line > decision.line || at.state(sid) !== "LOOKING") return false;
  return winningField(own.vote, decision.vote) !== undefined;
}

export const lossChecks: Record<LossReason, (loser: Loser) => boolean> = {
  down: (one) => wasDown(one) && (one.raw.isLog || one.end.state(one.sid) === "DOWN"),
  unstarted: ({ sid, raw, end }) =>
    end.state(sid) === "DOWN" &&
    raw.all("state", sid).length === 0 &&
    !raw.all("step").some(({ action }) => [action["failed"]].flat().includes(sid)),
  back: (one) => wasDown(one) && one.end.state(one.sid) !== "DOWN",
  observer: (one) => !one.raw.votersAt(one.at.line).includes(one.sid) && serverOf(one)?.weight !== 0,
  member: (one) => one.raw.isLog && !one.raw.votersAt(one.at.line).includes(one.sid),
  added: (one) => !isMemberAt(one, one.at.line) && isMemberAt(one, one.end.line),
  promoted: ({ sid, raw, at, end }) => !raw.votersAt(at.line).includes(sid) && raw.votersAt(end.line).includes(sid),
  weight: (one) => serverOf(one)?.weight === 0,
  peerEpoch: losesBy("peerEpoch"),
  zxid: losesBy("zxid"),
  sid: losesBy("sid"),
  late: ({ own, decision, raw, sid }) =>
    own !== undefined &&
    (decision ? own.line > decision.line : raw.all("decide", sid).some(({ via }) => via === "joined")),
  early: (one) => {
    const { own, raw, sid, winner } = one;
    const looks = raw.all("state", winner).findLast(({ to, line }) => to === "LOOKING" && line < one.at.line);
    if (!isMissed(one) || !own || !looks || own.line > looks.line) return false;
    const isSent = (event: TraceLine) => event.type === "send" && event.sid === sid && event.to === winner;
    return raw.isLog || (looks.from !== "DOWN" && raw.lines.slice(own.line, looks.line).some(isSent));
  },
  slow: (one) => {
    const { slow = [] } = networkOf(one.raw);
    const latency = slow.findLast((link) => link.latency !== undefined && connects(link, one.sid, one.winner))?.latency;
    return isMissed(one) && latency !== undefined && [latency].flat().at(-1) === one.claim.latency?.[1];
  },
  uncounted: isMissed,
  partition: ({ sid, winner, at }) => at.isPartitioned(sid, winner),
  side: ({ sid, at, claim: { side } }) => {
    const sids = at.running.filter((other) => !at.isPartitioned(sid, other));
    return !!side && !at.isQuorum(sids) && show([side.support]) === show([at.count(sids)]);
  },
  link: ({ sid, winner, at }) => at.isCut(sid, winner),
  pause: ({ sid, raw, at }) => raw.isPausedAt(sid, at.line),
  loss: ({ sid, raw, at }) =>
    raw.lines
      .slice(raw.last("state", sid, at.line)?.line, at.line)
      .some((event) => event.type === "send" && event.sid === sid && event.lost),
  away: ({ sid, at }) => at.state(sid) === "FOLLOWING",
  silent: ({ sid, raw, at }) => raw.isLog && ["LEADING", "FOLLOWING"].includes(at.state(sid)),
  led: ({ sid, at }) => at.state(sid) === "LEADING",
  leading: ({ sid, end }) => end.state(sid) === "LEADING",
  short: ({ sid, raw, end }) => {
    const tally = raw.last("tally", sid, end.line);
    const hasQuorum =
      end.state(sid) === "LOOKING" && tally?.quorum && isSameVote(tally.vote, raw.voteAt(sid, end.line));
    return raw.result.leader === null && end.state(sid) !== "DOWN" && (raw.isLog || !hasQuorum);
  },
  looking: ({ sid, end }) => end.state(sid) === "LOOKING",
  "seen-late": ({ sid, raw, at, end }) =>
    raw.isLog && (raw.last("vote", sid, end.line)?.line ?? 0) > at.line && at.state(sid) !== "LOOKING",
  follower: ({ sid, end }) => end.state(sid) === "FOLLOWING",
  "no-election": ({ decision, raw }) => decision === undefined && (raw.isLog || raw.result.leader !== null),
  // A simulation shows every vote that was cast.
  unknown: ({ sid, raw, at }) => raw.isLog || raw.voteAt(sid, at.line) === undefined,
};

/** If there is no winner, the vote that others are compared with must be one that a LOOKING voter holds. */
function isHeldByVoter(vote: Vote, end: Moment): boolean {
  const voters = end.raw.header.cluster.servers.filter(({ role }) => role === "participant");
  return voters.some(({ sid }) => end.state(sid) === "LOOKING" && isSameVote(end.raw.voteAt(sid, end.line), vote));
}

/** `decision` elected the final leader. */
export function checkLosses(
  claims: readonly LossStatement[],
  decision: Numbered<"decide"> | undefined,
  raw: RawTrace,
): string[] {
  const [at, end] = [new Moment(raw, decision?.line ?? raw.lastLine), new Moment(raw, raw.lastLine)];
  return claims.flatMap((claim) => {
    const { sids, reason, winner, better, ahead, events } = claim;
    const cited = raw.on("vote", events);
    const loserOf = (sid: number): Loser => {
      const own = cited.find((one) => one.sid === sid && one.vote.leader === sid);
      return { sid, claim, raw, at, end, decision, own, winner: winner?.leader ?? sid };
    };
    const isAhead = (vote: Vote) =>
      ahead === "zxid" ? vote.zxid > (winner?.zxid ?? 0n) : Number(vote.leader) > Number(winner?.leader);
    const conditions: Record<string, boolean> = {
      [`the reason is "${reason}"`]: sids.every((sid) => lossChecks[reason](loserOf(sid))),
      "none of them is the leader": !sids.includes(raw.result.leader ?? -1),
      "they cast these votes": claim.own.every((vote) =>
        raw.all("vote").some((one) => sids.includes(one.sid) && isSameVote(one.vote, vote)),
      ),
      "they are compared with the best vote":
        winner === null || raw.isLog || (decision ? isSameVote(decision.vote, winner) : isHeldByVoter(winner, end)),
      "their votes were better": !better || claim.own.every((vote) => winner && winningField(vote, winner) === better),
      "they were ahead in this field": !ahead || claim.own.every(isAhead),
    };
    const failed = Object.keys(conditions).filter((name) => !conditions[name]);
    return failed.map((name) => `loss of ${sids} (lines ${events}): not true that ${name}`);
  });
}
