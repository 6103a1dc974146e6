import { isQuorum, type Support } from "../../../trace/cluster/quorum.ts";
import type { ServerState, Vote } from "../../../trace/format/events.ts";
import { groupBy, sidsOf, sortUnique } from "../../../trace/lists.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import type { Answer, Proven } from "../explanation.ts";
import { findWinnerVoters } from "../why-leader-won.ts";
import { describeOverlap } from "./main-events.ts";
import type { TwoLeadersClaim } from "./statements.ts";

export type AnswerClaim =
  /** `hasQuorum` is false if the leader has too few followers to serve clients. */
  | {
      readonly kind: "leads";
      readonly leader: number;
      readonly voters: readonly number[];
      readonly support: Support;
      readonly hasQuorum: boolean;
      /** True if two servers are LEADING, and the logs show a quorum for neither. */
      readonly isContested: boolean;
    }
  /** The servers in `tied` had the same epoch and zxid as the leader. */
  | {
      readonly kind: "won-by";
      readonly vote: Vote;
      readonly by: "peerEpoch" | "zxid" | "sid";
      readonly tied: readonly number[];
      /** True if that holds for all of the leader's voters. */
      readonly isAllTied: boolean;
    }
  /** The trace does not show the leader winning an election. */
  | {
      readonly kind: "leads-unelected";
      readonly leader: number;
      readonly how: "returned" | "from-start" | "from-log-start" | "took-over" | "unseen";
      readonly hasQuorum: boolean;
    }
  | TwoLeadersClaim
  /** "cut": the trace is truncated. "open": the logs end during the election. */
  | { readonly kind: "leader-unknown"; readonly why: "cut" | "open" | "no-votes" | "not-shown" }
  /** `support` counts the running voters ("too-few"), or the votes of the strongest candidate ("split"). */
  | { readonly kind: "no-leader"; readonly why: "too-few" | "split"; readonly support: Support }
  | { readonly kind: "no-leader"; readonly why: "other" }
  /** The logs end after `candidate` has a quorum of votes, but before any server has chosen it. */
  | { readonly kind: "undecided"; readonly candidate: number; readonly support: Support; readonly isOverdue: boolean }
  | { readonly kind: "last-seen"; readonly sids: readonly number[]; readonly state: ServerState };

export type AnswerStatement = AnswerClaim & Proven;

/** A server normally chooses its leader 200 ms (finalizeWait) after it counts a quorum. */
const overdueMs = 2000;

export function describeAnswer(answer: Answer, timeline: Timeline): AnswerStatement[] {
  const { events } = answer;
  const claims = answer.kind === "none" ? describeNoLeader(answer, timeline) : describeLeader(answer, timeline);
  const statements = claims.map((claim) => ({ events, ...claim }));
  const open = timeline.overlaps.find(({ ended }) => !ended);
  if (open) return [{ ...describeOverlap(open), events: open.events }, ...statements];
  return [...statements, ...summarizeEndedOverlaps(timeline)];
}

/** If several sets of servers were LEADING together, only the set with the longest total time is reported. */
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

function describeLeader(answer: Exclude<Answer, { kind: "none" }>, timeline: Timeline): AnswerClaim[] {
  const { leader } = answer;
  const { outcome, view } = timeline;
  const hasQuorum = outcome.kind !== "leader" || outcome.quorum !== "missing" || !view.trace.result;
  if (answer.kind !== "elected") return [{ kind: "leads-unelected", leader, how: howOf(answer), hasQuorum }];
  const { sids: voters, support } = findWinnerVoters(answer);
  const { by, vote, field } = answer;
  const isShown = outcome.kind === "leader" && outcome.quorum === "shown";
  const isContested = !isShown && timeline.overlaps.some(({ ended }) => !ended);
  const leads = { kind: "leads", leader, voters, support, hasQuorum, isContested } as const;
  // The servers that it beat may have crashed since they voted for it.
  const hasRival = field.sids.some((sid) => sid !== leader && voters.includes(sid));
  if (by === null || by === "only" || !hasRival) return [leads];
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
