/** The first lines of the short explanation: which server leads and why, or why none does. */

import { isQuorum, type Support, supportOf } from "../../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sort-server-ids.ts";
import type { ServerState, Vote } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/query/group-by.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import type { Answer, Proven } from "../explanation.ts";
import type { TwoLeadersClaim } from "./item-types.ts";
import { describeOverlap } from "./main-events.ts";

export type AnswerClaim =
  /** The server was elected and is leading. `hasQuorum` is false if it has too few followers to serve clients. */
  | {
      readonly kind: "leads";
      readonly leader: number;
      readonly voters: readonly number[];
      readonly support: Support;
      readonly hasQuorum: boolean;
      /** True if two servers are LEADING, and the logs show a quorum for neither. */
      readonly isContested: boolean;
    }
  /**
   * Why the leader won: `by` says whether its epoch, its zxid or its sid decided the election. The servers in `tied`
   * had the same epoch and zxid as the leader.
   */
  | {
      readonly kind: "won-by";
      readonly vote: Vote;
      readonly by: "peerEpoch" | "zxid" | "sid";
      readonly tied: readonly number[];
      /** True if all servers that voted for the winner had the same epoch and zxid as the winner. */
      readonly isAllTied: boolean;
    }
  /**
   * A server is the leader, but the trace does not show it winning an election. `how` gives the reason: for example, it
   * has led from the start.
   */
  | {
      readonly kind: "leads-unelected";
      readonly leader: number;
      readonly how: "returned" | "from-start" | "from-log-start" | "took-over" | "unseen";
      readonly hasQuorum: boolean;
    }
  | TwoLeadersClaim
  /**
   * The trace does not show who leads.
   * - "cut": the trace is truncated
   * - "open": the logs end during the election
   * - "no-votes": the logs contain no votes
   * - "not-shown": any other reason
   */
  | { readonly kind: "leader-unknown"; readonly why: "cut" | "open" | "no-votes" | "not-shown" }
  /**
   * There is no leader, for one of two reasons:
   * - "too-few": not enough voting servers are running. `support` says how many are.
   * - "split": no candidate has a quorum. `support` says how many votes the strongest candidate has.
   */
  | { readonly kind: "no-leader"; readonly why: "too-few" | "split"; readonly support: Support }
  | { readonly kind: "no-leader"; readonly why: "other" }
  /**
   * The logs end after `candidate` has gained a quorum of votes, but before any server has chosen it as leader.
   * Normally, servers wait only 200 ms at this point (finalizeWait). `isOverdue` is true if they have waited much
   * longer.
   */
  | { readonly kind: "undecided"; readonly candidate: number; readonly support: Support; readonly isOverdue: boolean }
  /** Says that the servers `sids` were last seen in `state`. Used if the logs contain no votes. */
  | { readonly kind: "last-seen"; readonly sids: readonly number[]; readonly state: ServerState };

export type AnswerStatement = AnswerClaim & Proven;

/**
 * A server is reported as overdue if it is still LOOKING this many ms after it counted a quorum. Normally, it chooses
 * its leader after 200 ms (finalizeWait).
 */
const overdueMs = 2000;

/**
 * Returns the opening lines of the short explanation: who leads and why, or why no server does. Adds a note if two
 * servers were LEADING at once.
 */
export function describeAnswer(answer: Answer, timeline: Timeline): AnswerStatement[] {
  const { events } = answer;
  const claims = answer.kind === "none" ? describeNoLeader(answer, timeline) : describeLeader(answer, timeline);
  const statements = claims.map((claim) => ({ events, ...claim }));
  const open = timeline.overlaps.find(({ ended }) => !ended);
  if (open) return [{ ...describeOverlap(open), events: open.events }, ...statements];
  return [...statements, ...summarizeEndedOverlaps(timeline)];
}

/**
 * Reports a past period in which two or more servers were LEADING at the same time. If this happened to several sets of
 * servers, only the set with the longest total time is reported.
 */
function summarizeEndedOverlaps({ overlaps }: Timeline): AnswerStatement[] {
  const totals = new Map<string, TwoLeadersClaim & Proven>();
  for (const overlap of overlaps) {
    const key = overlap.sids.join();
    const earlier = totals.get(key);
    totals.set(key, {
      ...describeOverlap(overlap),
      ms: (earlier?.ms ?? 0) + overlap.ms,
      isTotal: earlier !== undefined,
      events: sortUnique([...(earlier?.events ?? []), ...overlap.events]),
    });
  }
  return [...totals.values()].sort((a, b) => b.ms - a.ms).slice(0, 1);
}

/** Returns the `decide` event that elected the final leader. */
export function findWinningDecision(answer: Answer, { view }: Timeline) {
  return answer.kind === "elected" ? view.ofType("decide").find(({ line }) => answer.events.includes(line)) : undefined;
}

function describeLeader(answer: Exclude<Answer, { kind: "none" }>, timeline: Timeline): AnswerClaim[] {
  const { leader } = answer;
  const { outcome, view } = timeline;
  const hasQuorum = outcome.kind !== "leader" || outcome.quorum !== "missing" || !view.trace.result;
  const decision = findWinningDecision(answer, timeline);
  if (answer.kind !== "elected" || !decision)
    return [{ kind: "leads-unelected", leader, how: howOf(answer), hasQuorum }];
  const voters = timeline.votersFor(decision);
  const support = supportOf(view.clusterAt(decision.index), voters);
  const { by, vote, field } = answer;
  const isShown = outcome.kind === "leader" && outcome.quorum === "shown";
  const isContested = !isShown && timeline.overlaps.some(({ ended }) => !ended);
  const leads = { kind: "leads", leader, voters, support, hasQuorum, isContested } as const;
  if (by === null || by === "only") return [leads];
  const tied = field.highestZxid;
  return [leads, { kind: "won-by", vote, by, tied, isAllTied: voters.every((sid) => tied.includes(sid)) }];
}

function howOf(answer: Answer): Extract<AnswerClaim, { kind: "leads-unelected" }>["how"] {
  if (answer.kind === "reported") return "returned";
  if (answer.kind === "in-office") return answer.ofLog ? "from-log-start" : "from-start";
  return answer.kind === "unseen" && answer.tookOver ? "took-over" : "unseen";
}

function describeNoLeader(
  answer: Extract<Answer, { kind: "none" }>,
  timeline: Timeline,
): (AnswerClaim | AnswerStatement)[] {
  const { view, outcome, end } = timeline;
  const { header, result } = view.trace;
  if (!result) return [{ kind: "leader-unknown", why: "cut" }];
  // Check whether the logs contain no real votes. An observer's vote names no leader, so it does not count.
  if (header.source === "log" && view.ofType("vote").every(({ event }) => event.vote.leader === null)) {
    return [{ kind: "leader-unknown", why: "no-votes" }, ...describeLastStates(timeline)];
  }
  const { support, best, open } = answer;
  const isAgreed = best !== null && !best.support.guessed && isQuorum(best.support);
  if (open && !isAgreed) return [{ kind: "leader-unknown", why: "open" }];
  if (outcome.kind === "unknown" || answer.unseen) return [{ kind: "leader-unknown", why: "not-shown" }];
  const hasUnknown = timeline.unknownStretches.some(({ to }) => to === end);
  if (support.guessed) return [{ kind: "no-leader", why: "other" }];
  if (!isQuorum(support) && !hasUnknown) return [{ kind: "no-leader", why: "too-few", support }];
  if (best && !isQuorum(best.support)) return [{ kind: "no-leader", why: "split", support: best.support }];
  const candidate = best?.vote.leader;
  if (!best || candidate == null || header.source !== "log") return [{ kind: "no-leader", why: "other" }];
  const from = view.ofType("decide").at(-1)?.index ?? 0;
  const agreed = view
    .ofType("tally", { from, to: end })
    .find(({ event }) => event.quorum && event.vote.leader === candidate);
  const isOverdue = agreed !== undefined && result.t - agreed.event.t > overdueMs;
  return [{ kind: "undecided", candidate, support: best.support, isOverdue }];
}

function describeLastStates({ view }: Timeline): AnswerStatement[] {
  const last = new Map(view.ofType("state").map(({ event: { sid, to }, line }) => [sid, { sid, to, line }]));
  return groupBy([...last.values()], ({ to }) => to).map((same) => ({
    kind: "last-seen",
    sids: sidsOf(same),
    state: same[0].to,
    events: sortUnique(same.map(({ line }) => line)),
  }));
}
