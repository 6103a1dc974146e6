import { groupBy, sidsOf, sortUnique } from "../../lists.ts";
import { dependsOnUnknownVoters } from "../../timeline/outcome.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { isQuorum, type Support } from "../../trace/cluster/quorum.ts";
import type { Header, ResultEvent, ServerState } from "../../trace/format/events.ts";
import type { Answer, Proven } from "../explanation.ts";
import { describeOverlap } from "./narrator.ts";
import type { TwoLeadersClaim } from "./statements.ts";

/** What one of the opening sentences says, as data. */
export type AnswerClaim =
  /** The common case. Each other kind says less, where incomplete logs do not bear out the whole answer. */
  | { readonly kind: "answer"; readonly answer: Answer }
  /** `leader` is LEADING, but has too few followers to serve clients. */
  | { readonly kind: "without-quorum"; readonly leader: number }
  | TwoLeadersClaim
  /** "cut": the trace is truncated. "open": the logs end during the election. "no-start": they lack its start. */
  | { readonly kind: "leader-unknown"; readonly why: "cut" | "open" | "no-votes" | "no-start" | "not-shown" }
  /** The logs of `sids` end without a leader. The servers whose logs are missing may have one. */
  | { readonly kind: "leader-unknown"; readonly why: "left-out"; readonly sids: readonly number[] }
  /** A quorum of servers without logs refuses connections. */
  | { readonly kind: "refusing"; readonly sids: readonly number[] }
  /** The reason is unknown. */
  | { readonly kind: "no-leader" }
  /** The logs end after `candidate` has a quorum of votes, but before any server has chosen it. */
  | { readonly kind: "undecided"; readonly candidate: number; readonly support: Support; readonly isOverdue: boolean }
  | { readonly kind: "last-seen"; readonly sids: readonly number[]; readonly state: ServerState };

type NoLeaderAnswer = Extract<Answer, { kind: "none" }>;

export type AnswerStatement = AnswerClaim & Proven;

/** A server normally chooses its leader 200 ms (finalizeWait) after it counts a quorum. */
const overdueMs = 2000;

export function findAnswerStatements(answer: Answer, timeline: Timeline): AnswerStatement[] {
  const { events } = answer;
  const claims = answer.kind === "none" ? describeNoLeader(answer, timeline) : [describeLeader(answer, timeline)];
  if (answer.kind === "none" && answer.refusing) claims.push({ kind: "refusing", sids: answer.refusing });
  const statements = claims.map((claim) => ({ events, ...claim }));
  const open = timeline.overlaps.find(({ ended }) => !ended);
  if (open) return [{ ...describeOverlap(open), events: open.events }, ...statements];
  return [...statements, ...summarizeEndedOverlaps(timeline)];
}

/** For an election that the logs outlast. Its trace may end before an overlap does, so that length is unknown. */
export function findPastOverlaps(timeline: Timeline): AnswerStatement[] {
  const open = timeline.overlaps.find(({ ended }) => !ended);
  if (!open) return summarizeEndedOverlaps(timeline);
  return [{ ...describeOverlap(open), isOver: true, isTimed: false, events: open.events }];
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
      isTimed: overlap.isTimed && (earlier?.isTimed ?? true),
      isTotal: earlier !== undefined,
      events: sortUnique([...(earlier?.events ?? []), ...overlap.events]),
    });
  }
  return [...totals.values()].sort((a, b) => b.ms - a.ms).slice(0, 1);
}

function describeLeader(answer: Exclude<Answer, { kind: "none" }>, { outcome, view }: Timeline): AnswerClaim {
  const lacksQuorum = outcome.kind === "leader" && outcome.quorum === "missing" && view.trace.result !== undefined;
  return lacksQuorum ? { kind: "without-quorum", leader: answer.leader } : { kind: "answer", answer };
}

/** First come the cases in which a leader may exist that the trace does not show, from the least evidence to the most. */
function describeNoLeader(answer: NoLeaderAnswer, timeline: Timeline): (AnswerClaim | AnswerStatement)[] {
  const { view, outcome } = timeline;
  const { header, result } = view.trace;
  if (!result) return [{ kind: "leader-unknown", why: "cut" }];
  const lacksVotes = header.source === "log" && view.ofType("vote").every(({ event }) => event.vote.leader === null);
  if (lacksVotes) {
    const why = hasVoteLines(header as Header, result as ResultEvent) ? "no-start" : "no-votes";
    return [{ kind: "leader-unknown", why }, ...describeLastStates(timeline)];
  }
  if ((header as Header).logs?.lacksRoles) return [{ kind: "leader-unknown", why: "not-shown" }];
  if (answer.open && !findAgreedVote(answer)) return [{ kind: "leader-unknown", why: "open" }];
  if (!answer.unseen && dependsOnUnknownVoters(answer)) return [{ kind: "answer", answer }];
  if (outcome.kind === "unknown" || answer.unseen) return [describeUnseenLeader(result as ResultEvent)];
  return [describeWhyNoLeader(answer, timeline, result.t)];
}

/** A log without the start of its election gives no `vote` event. A known zxid comes from a vote of an earlier election. */
function hasVoteLines({ cluster }: Header, { notifications }: ResultEvent): boolean {
  return notifications > 0 || cluster.servers.some(({ inferred }) => inferred && !inferred.includes("zxid"));
}

/** The vote that a quorum of the LOOKING servers holds. Null if there is none, or if the quorum was guessed. */
function findAgreedVote({ best }: NoLeaderAnswer): NoLeaderAnswer["best"] {
  return best && !best.support.guessed && isQuorum(best.support) ? best : null;
}

function describeUnseenLeader({ servers }: ResultEvent): AnswerClaim {
  const seenLooking = servers.filter(({ state, inferred }) => state === "LOOKING" && !inferred);
  if (seenLooking.length === 0) return { kind: "leader-unknown", why: "not-shown" };
  return { kind: "leader-unknown", why: "left-out", sids: sidsOf(seenLooking) };
}

function describeWhyNoLeader(answer: NoLeaderAnswer, timeline: Timeline, endMs: number): AnswerClaim {
  const { view } = timeline;
  // Without the size of the quorum, the trace cannot show that servers or votes are too few.
  if (answer.support.guessed) return { kind: "no-leader" };
  const areTooFewUp = !isQuorum(answer.support);
  if (areTooFewUp) return { kind: "answer", answer };
  const agreed = findAgreedVote(answer);
  const candidate = agreed?.vote.leader;
  if (!agreed || candidate == null || view.trace.header.source !== "log") return { kind: "answer", answer };
  return { kind: "undecided", candidate, support: agreed.support, isOverdue: isOverdue(candidate, timeline, endMs) };
}

/** Counts from the first quorum for `candidate` since any server last chose a leader. */
function isOverdue(candidate: number, { view, end }: Timeline, endMs: number): boolean {
  const from = view.ofType("decide").at(-1)?.index ?? 0;
  const firstQuorum = view
    .ofType("tally", { from, to: end })
    .find(({ event }) => event.quorum && event.vote.leader === candidate);
  return firstQuorum !== undefined && endMs - firstQuorum.event.t > overdueMs;
}

function describeLastStates(timeline: Timeline): AnswerStatement[] {
  const { view, end } = timeline;
  const last = new Map(view.ofType("state").map(({ event: { sid, to }, line }) => [sid, { sid, to, line }]));
  const known = [...last.values()].filter(({ sid }) => timeline.stateAt(sid, end) !== undefined);
  return groupBy(known, ({ to }) => to).map((same) => ({
    kind: "last-seen",
    sids: sidsOf(same),
    state: same[0].to,
    events: sortUnique(same.map(({ line }) => line)),
  }));
}
