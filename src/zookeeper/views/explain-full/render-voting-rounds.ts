import type { Block } from "../../../render/document.ts";
import { sameVote } from "../../../trace/cluster/compare-votes.ts";
import { maxOf } from "../../../trace/cluster/min-max.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sort-server-ids.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/query/group-by.ts";
import { condenseThreshold } from "../../../trace/query/max-cluster-size-for-detailed-output.ts";
import type { Fact, InitialVoteFact, Part, VoteChangedFact, VoteLostFact } from "../../explain/explanation.ts";
import { roundOf } from "../../explain/filter-explanation.ts";
import type { ComparedVote } from "./messages.en.ts";
import {
  type ExplainContext,
  factsOfKind,
  findUncomparedField,
  formatVote,
  toComparedVote,
  voteKeyOf,
} from "./rendering-options.ts";
import { formatJavaReferences } from "./zookeeper-source-references.ts";

/**
 * Checks whether this part of the trace has servers that joined an existing leader, and no server that elected a new
 * one.
 */
export function hasOnlyJoins({ facts }: Part): boolean {
  return factsOfKind(facts, "joined").length > 0 && factsOfKind(facts, "decided").length === 0;
}

/**
 * Renders one heading of the `explain --full` output, followed by what each server did in these voting rounds.
 *
 * @param rounds the numbers of the rounds that share the heading; usually just one
 * @param facts the events of these rounds
 */
export function renderRounds(
  rounds: readonly number[],
  facts: readonly Fact[],
  part: Part,
  context: ExplainContext,
): Block[] {
  const { selection } = context;
  const entries = [...ownVotes(facts, context), ...describeServerActions(facts, context)];
  if (entries.length === 0) return [];
  const blocks = entries.map(({ text, kinds }): Block => {
    return {
      kind: "entry",
      text,
      ...(selection.source && { note: formatJavaReferences(kinds, facts, context.explanation.quorum.unit) }),
    };
  });
  return [heading(maxOf(rounds), facts, part, context), ...blocks];
}

/**
 * Builds the heading for a voting round in the `explain --full` output. The heading gives the round's number while
 * servers are still casting votes. Other headings are "The votes are counted" and "The other servers answer".
 */
function heading(round: number, facts: readonly Fact[], part: Part, { messages, words }: ExplainContext): Block {
  const isOwn = facts.every((fact) => fact.kind === "initial-vote" && isForItself(fact));
  if (hasOnlyJoins(part) && !isOwn) {
    const looking = factsOfKind(part.facts, "looking").map(({ sid }) => sid);
    const isOld = facts.some(
      (fact) => voteKinds.includes(fact.kind) && "from" in fact && !looking.includes(Number(fact.from)),
    );
    return { kind: "subheading", text: messages.answers, ...(isOld && { note: messages.oldVotes }) };
  }
  const casts = part.facts.filter(({ kind }) => castKinds.includes(kind));
  if (casts.some((fact) => (roundOf(fact) ?? 0) >= round)) {
    const note = isOwn ? words.headings.ownVotes : words.headings.arrive;
    return { kind: "subheading", text: messages.round(round), note };
  }
  return { kind: "subheading", text: messages.counting };
}

/** Checks whether a server's first known vote is for itself. An observer's empty vote also counts. */
function isForItself({ sid, vote }: InitialVoteFact): boolean {
  return vote.leader === null || vote.leader === sid;
}

const castKinds: readonly Fact["kind"][] = ["initial-vote", "vote-changed", "election-joined"];

/** The kinds of event in which a server receives another server's vote. */
const voteKinds: readonly Fact["kind"][] = ["vote-changed", "vote-lost", "election-joined", "agreed", "older-election"];

interface Entry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}

/** Describes all initial votes together, such as "S1 and S2 vote for themselves: (sid, zxid) = (1, 8) and (2, 8)." */
function ownVotes(facts: readonly Fact[], context: ExplainContext): Entry[] {
  const cast = factsOfKind(facts, "initial-vote");
  const votes = cast.filter(({ vote }) => vote.leader !== null);
  const observers = cast.filter(({ vote }) => vote.leader === null);
  const texts = votes.map(({ sid, vote }) => ({ sid, vote: formatVote(vote, context) })).sort((a, b) => a.sid - b.sid);
  const { words } = context;
  const sentence = votes.length > condenseThreshold ? words.ownVoteEach(sidsOf(votes)) : words.ownVotes(texts);
  return [
    ...(texts.length > 0 ? [{ text: sentence, kinds: ["initial-vote"] as const }] : []),
    ...(observers.length > 0 ? [{ text: words.noVote(sidsOf(observers)), kinds: ["initial-vote"] as const }] : []),
  ];
}

/** Describes how each server reacted to the votes of a round. Servers that did the same thing share a sentence. */
function describeServerActions(facts: readonly Fact[], context: ExplainContext): Entry[] {
  const reactions = facts.filter(({ kind }) => kind !== "initial-vote");
  const bySid = groupBy(reactions, (fact) => ("sid" in fact ? String(fact.sid) : ""));
  const sentences = bySid.map((own) => {
    const sid = sidsOf(own.flatMap((fact) => ("sid" in fact ? [fact] : [])))[0] ?? 0;
    // Servers that did the same thing should share one sentence. To find them, render each server's sentence with the
    // dummy sid -1, and use the text as a grouping key.
    return { sid, own, key: describeActions([-1], own, context) };
  });
  return groupBy(
    sentences.filter(({ key }) => key !== ""),
    ({ key, sid }) => (canBeShared(key) ? key : String(sid)),
  ).map((group) => {
    const [{ own }] = group;
    return { text: describeActions(sidsOf(group), own, context), kinds: own.map(({ kind }) => kind) };
  });
}

/**
 * Checks whether a sentence about one server can be reused for a group of servers. That works only if the sentence
 * names the server exactly once.
 *
 * @param key the sentence, rendered with the dummy sid -1 in place of the server's sid
 */
function canBeShared(key: string): boolean {
  return key.split("-1").length === 2;
}

/** Describes what these servers did in a round, in order. Returns "" if there is nothing to report. */
function describeActions(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string {
  // A server that adopts a higher electionEpoch moves on to a new election. Split its list of actions at those points,
  // so that each election is described separately.
  const moves = facts.flatMap((fact, at) => (fact.kind === "election-joined" ? [at] : []));
  const bounds = [0, ...moves, facts.length];
  const stretches = bounds.slice(1).map((end, at) => facts.slice(bounds[at], end));
  return context.words.paragraph(stretches.flatMap((stretch) => describeActionsInOneElection(sids, stretch, context)));
}

function describeActionsInOneElection(
  sids: readonly number[],
  facts: readonly Fact[],
  context: ExplainContext,
): string[] {
  const { words, selection } = context;
  const texts = [
    ...joinedElections(sids, facts, context),
    ...describeVoteChanges(sids, facts, context),
    ...describeIgnoredVotes(sids, facts, context),
    ...describeLeaderReports(sids, facts, context),
    ...factsOfKind(facts, "wait-broken").map(({ vote, better, waited }) =>
      words.waitBroken(sids, formatVote(vote, context), formatVote(better, context), waited),
    ),
  ];
  // The remaining details are printed only with `--server` or `--round`. They say who voted the same way as this
  // server, and when it had a quorum.
  if (selection.server === undefined && selection.round === undefined) return texts;
  const agreed = groupBy(factsOfKind(facts, "agreed"), ({ vote }) => voteKeyOf(vote, context)).map((group) =>
    words.agrees(sids, sendersOf(group), formatVote(group[0].vote, context)),
  );
  const reached = factsOfKind(facts, "quorum-reached").map(({ vote, support }) =>
    words.reached(sids, formatVote(vote, context), support),
  );
  return [...texts, ...agreed, ...reached];
}

function joinedElections(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string[] {
  return factsOfKind(facts, "election-joined").map(({ from, electionEpoch, received, vote, comparison }) => {
    const wins = vote !== null && vote.leader === received.leader;
    return context.words.electionJoined(
      sids,
      from,
      electionEpoch,
      toComparedVote(received, comparison, context),
      formatVote(vote, context),
      wins,
    );
  });
}

/** Describes whether servers changed or kept their votes, and which received votes they rejected. */
function describeVoteChanges(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string[] {
  const { words } = context;
  const changed = factsOfKind(facts, "vote-changed");
  const held = changed.at(-1)?.vote;
  const joined = factsOfKind(facts, "election-joined");
  const isAlreadyDescribed = ({ vote, comparison }: VoteLostFact) =>
    joined.some(({ received, comparison: by }) => sameVote(received, vote) && by?.rule === comparison?.rule);
  const lost = distinct(factsOfKind(facts, "vote-lost").filter((fact) => !isAlreadyDescribed(fact))).map((fact) =>
    formatLostVote(fact, held, context),
  );
  if (changed.length > 0) {
    // Skip a "change" to the same vote. A server may cast the same vote again when it joins a newer election.
    const realChanges = changed.filter(
      ({ vote, was }, at) => !sameVote(vote, at === 0 ? was : (changed[at - 1]?.vote ?? null)),
    );
    const steps = realChanges.map(({ vote, comparison }) => toComparedVote(vote, comparison, context));
    return [
      ...(steps.length > 0 ? [words.changes(sids, steps, findIgnoredAdvantage(changed))] : []),
      ...(lost.length > 0 ? [words.alsoLost(lost)] : []),
    ];
  }
  const first = factsOfKind(facts, "vote-lost").find((fact) => !isAlreadyDescribed(fact));
  if (!first) return [];
  return first.against ? [words.keeps(sids, formatVote(first.against, context), lost)] : [words.alsoLost(lost)];
}

/**
 * Formats a vote that a server received and rejected. If the server changed its own vote in this round, the result also
 * names the vote that the server used for the comparison.
 */
function formatLostVote(
  { vote, against, comparison }: VoteLostFact,
  held: Vote | undefined,
  context: ExplainContext,
): ComparedVote {
  const judged = toComparedVote(vote, comparison, context);
  if (!against || !held) return judged;
  return { ...judged, to: formatVote(against, context) };
}

/**
 * Finds an advantage that did not help a server when it gave up its vote for itself. For example, S4 switches to S1,
 * which has a higher zxid. The result is "sid", because S4's higher sid did not count.
 *
 * Returns undefined if the server had no such advantage.
 */
function findIgnoredAdvantage(changed: readonly VoteChangedFact[]): "zxid" | "sid" | undefined {
  const [first] = changed;
  return first?.comparison && first.was?.leader === first.sid ? findUncomparedField(first.comparison) : undefined;
}

/** Removes duplicates: the same vote, rejected for the same reason. */
function distinct(lost: readonly VoteLostFact[]): VoteLostFact[] {
  const key = ({ vote, comparison }: VoteLostFact) =>
    `${vote.leader} ${vote.zxid} ${vote.peerEpoch} ${comparison?.rule}`;
  return groupBy(lost, key).map(([first]) => first);
}

function describeIgnoredVotes(sids: readonly number[], facts: readonly Fact[], { words }: ExplainContext): string[] {
  const older = groupBy(
    factsOfKind(facts, "older-election"),
    ({ electionEpoch, answered }) => `${electionEpoch} ${answered}`,
  );
  const others = groupBy(factsOfKind(facts, "not-counted"), ({ reason, answered }) => `${reason} ${answered}`);
  return [
    ...older.map((group) => words.olderElection(sids, sendersOf(group), group[0].electionEpoch, group[0].answered)),
    ...others.map((group) => words.notCounted(sids, sendersOf(group), group[0].reason, group[0].answered)),
  ];
}

function describeLeaderReports(
  sids: readonly number[],
  facts: readonly Fact[],
  { words, explanation }: ExplainContext,
): string[] {
  const reported = factsOfKind(facts, "reported");
  if (reported.length === 0) return [];
  // For a large ensemble, the explanation stores only some of the replies that tell a server who leads. A list of their
  // senders would be incomplete, so print none.
  const isCondensed = explanation.unknown.some(({ kind }) => kind === "condensed");
  if (isCondensed && reported.some(({ joined }) => joined)) return [];
  const states = groupBy(reported, ({ state, leader }) => `${state} ${leader}`).map((group) => {
    const [{ state, leader }] = group;
    return { from: sendersOf(group), state, leader };
  });
  const last = reported.at(-1);
  const joined = reported.some((fact) => fact.joined);
  return [words.reported(sids, states), ...(last && !joined ? [words.notYet(last.reason)] : [])].filter(Boolean);
}

function sendersOf(facts: readonly { readonly from: number }[]): number[] {
  return sortUnique(facts.map(({ from }) => from));
}
