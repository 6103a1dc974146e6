import type { Block } from "../../../render/document.ts";
import { sameVote } from "../../../trace/cluster/compare-votes.ts";
import { condenseThreshold } from "../../../trace/cluster/servers.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy, maxOf, sidsOf, sortUnique } from "../../../trace/lists.ts";
import type { Fact, InitialVoteFact, Part, VoteChangedFact, VoteLostFact } from "../../explain/explanation.ts";
import { roundOf } from "../../explain/filter.ts";
import { formatJavaReferences } from "../../explain/java-references.ts";
import { findUncomparedField } from "../../explain/vote-comparison.ts";
import type { ExplanationEntry } from "./context.ts";
import { type ExplainContext, factsOfKind, formatVote, toComparedVote, voteKeyOf } from "./context.ts";
import type { ComparedVote } from "./messages.en.ts";

export function hasOnlyJoins({ facts }: Part): boolean {
  return factsOfKind(facts, "joined").length > 0 && factsOfKind(facts, "decided").length === 0;
}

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

function heading(
  round: number,
  facts: readonly Fact[],
  part: Part,
  { messages, explainMessages }: ExplainContext,
): Block {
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
    const note = isOwn ? explainMessages.headings.ownVotes : explainMessages.headings.arrive;
    return { kind: "subheading", text: messages.round(round), note };
  }
  return { kind: "subheading", text: messages.counting };
}

function isForItself({ sid, vote }: InitialVoteFact): boolean {
  return vote.leader === null || vote.leader === sid;
}

const castKinds: readonly Fact["kind"][] = ["initial-vote", "vote-changed", "election-joined"];

const voteKinds: readonly Fact["kind"][] = ["vote-changed", "vote-lost", "election-joined", "agreed", "older-election"];

function ownVotes(facts: readonly Fact[], context: ExplainContext): ExplanationEntry[] {
  const cast = factsOfKind(facts, "initial-vote");
  const votes = cast.filter(({ vote }) => vote.leader !== null);
  const observers = cast.filter(({ vote }) => vote.leader === null);
  const texts = votes.map(({ sid, vote }) => ({ sid, vote: formatVote(vote, context) })).sort((a, b) => a.sid - b.sid);
  const { explainMessages } = context;
  const sentence =
    votes.length > condenseThreshold ? explainMessages.ownVoteEach(sidsOf(votes)) : explainMessages.ownVotes(texts);
  return [
    ...(texts.length > 0 ? [{ text: sentence, kinds: ["initial-vote"] as const }] : []),
    ...(observers.length > 0
      ? [{ text: explainMessages.noVote(sidsOf(observers)), kinds: ["initial-vote"] as const }]
      : []),
  ];
}

function describeServerActions(facts: readonly Fact[], context: ExplainContext): ExplanationEntry[] {
  const reactions = facts.filter(({ kind }) => kind !== "initial-vote");
  const bySid = groupBy(reactions, (fact) => ("sid" in fact ? String(fact.sid) : ""));
  const sentences = bySid.map((own) => {
    const sid = sidsOf(own.flatMap((fact) => ("sid" in fact ? [fact] : [])))[0] ?? 0;
    // Servers that did the same thing share a sentence. To find them, render it with the dummy sid -1.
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

/** A sentence can be shared only if it names the server (dummy sid -1) exactly once. */
function canBeShared(key: string): boolean {
  return key.split("-1").length === 2;
}

function describeActions(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string {
  // Describe each election separately.
  const moves = facts.flatMap((fact, at) => (fact.kind === "election-joined" ? [at] : []));
  const bounds = [0, ...moves, facts.length];
  const stretches = bounds.slice(1).map((end, at) => facts.slice(bounds[at], end));
  return context.explainMessages.paragraph(
    stretches.flatMap((stretch) => describeActionsInOneElection(sids, stretch, context)),
  );
}

function describeActionsInOneElection(
  sids: readonly number[],
  facts: readonly Fact[],
  context: ExplainContext,
): string[] {
  const { explainMessages, selection } = context;
  const texts = [
    ...joinedElections(sids, facts, context),
    ...describeVoteChanges(sids, facts, context),
    ...describeIgnoredVotes(sids, facts, context),
    ...describeLeaderReports(sids, facts, context),
    ...factsOfKind(facts, "wait-broken").map(({ vote, better, waited }) =>
      explainMessages.waitBroken(sids, formatVote(vote, context), formatVote(better, context), waited),
    ),
  ];
  if (selection.server === undefined && selection.round === undefined) return texts;
  const agreed = groupBy(factsOfKind(facts, "agreed"), ({ vote }) => voteKeyOf(vote, context)).map((group) =>
    explainMessages.agrees(sids, sendersOf(group), formatVote(group[0].vote, context)),
  );
  const reached = factsOfKind(facts, "quorum-reached").map(({ vote, support }) =>
    explainMessages.reached(sids, formatVote(vote, context), support),
  );
  return [...texts, ...agreed, ...reached];
}

function joinedElections(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string[] {
  return factsOfKind(facts, "election-joined").map(({ from, electionEpoch, received, vote, comparison }) => {
    const wins = vote !== null && vote.leader === received.leader;
    return context.explainMessages.electionJoined(
      sids,
      from,
      electionEpoch,
      toComparedVote(received, comparison, context),
      formatVote(vote, context),
      wins,
    );
  });
}

function describeVoteChanges(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string[] {
  const { explainMessages } = context;
  const changed = factsOfKind(facts, "vote-changed");
  const held = changed.at(-1)?.vote;
  const joined = factsOfKind(facts, "election-joined");
  const isAlreadyDescribed = ({ vote, comparison }: VoteLostFact) =>
    joined.some(({ received, comparison: by }) => sameVote(received, vote) && by?.rule === comparison?.rule);
  const lost = distinct(factsOfKind(facts, "vote-lost").filter((fact) => !isAlreadyDescribed(fact))).map((fact) =>
    formatLostVote(fact, held, context),
  );
  if (changed.length > 0) {
    // A server may cast the same vote again when it joins a newer election.
    const realChanges = changed.filter(
      ({ vote, was }, at) => !sameVote(vote, at === 0 ? was : (changed[at - 1]?.vote ?? null)),
    );
    const steps = realChanges.map(({ vote, comparison }) => toComparedVote(vote, comparison, context));
    return [
      ...(steps.length > 0 ? [explainMessages.changes(sids, steps, findIgnoredAdvantage(changed))] : []),
      ...(lost.length > 0 ? [explainMessages.alsoLost(lost)] : []),
    ];
  }
  const first = factsOfKind(facts, "vote-lost").find((fact) => !isAlreadyDescribed(fact));
  if (!first) return [];
  return first.against
    ? [explainMessages.keeps(sids, formatVote(first.against, context), lost)]
    : [explainMessages.alsoLost(lost)];
}

function formatLostVote(
  { vote, against, comparison }: VoteLostFact,
  held: Vote | undefined,
  context: ExplainContext,
): ComparedVote {
  const judged = toComparedVote(vote, comparison, context);
  if (!against || !held) return judged;
  return { ...judged, to: formatVote(against, context) };
}

/** For example, "sid" if S4 gives up its vote for itself because S1 has a higher zxid. */
function findIgnoredAdvantage(changed: readonly VoteChangedFact[]): "zxid" | "sid" | undefined {
  const [first] = changed;
  return first?.comparison && first.was?.leader === first.sid ? findUncomparedField(first.comparison) : undefined;
}

function distinct(lost: readonly VoteLostFact[]): VoteLostFact[] {
  const key = ({ vote, comparison }: VoteLostFact) =>
    `${vote.leader} ${vote.zxid} ${vote.peerEpoch} ${comparison?.rule}`;
  return groupBy(lost, key).map(([first]) => first);
}

function describeIgnoredVotes(
  sids: readonly number[],
  facts: readonly Fact[],
  { explainMessages }: ExplainContext,
): string[] {
  const older = groupBy(
    factsOfKind(facts, "older-election"),
    ({ electionEpoch, answered }) => `${electionEpoch} ${answered}`,
  );
  const others = groupBy(factsOfKind(facts, "not-counted"), ({ reason, answered }) => `${reason} ${answered}`);
  return [
    ...older.map((group) =>
      explainMessages.olderElection(sids, sendersOf(group), group[0].electionEpoch, group[0].answered),
    ),
    ...others.map((group) => explainMessages.notCounted(sids, sendersOf(group), group[0].reason, group[0].answered)),
  ];
}

function describeLeaderReports(
  sids: readonly number[],
  facts: readonly Fact[],
  { explainMessages, explanation }: ExplainContext,
): string[] {
  const reported = factsOfKind(facts, "reported");
  if (reported.length === 0) return [];
  // For a large ensemble, only some replies are stored, so a list of their senders would be incomplete.
  const isCondensed = explanation.unknown.some(({ kind }) => kind === "condensed");
  if (isCondensed && reported.some(({ joined }) => joined)) return [];
  const states = groupBy(reported, ({ state, leader }) => `${state} ${leader}`).map((group) => {
    const [{ state, leader }] = group;
    return { from: sendersOf(group), state, leader };
  });
  const last = reported.at(-1);
  const joined = reported.some((fact) => fact.joined);
  return [
    explainMessages.reported(sids, states),
    ...(last && !joined ? [explainMessages.notYet(last.reason)] : []),
  ].filter(Boolean);
}

function sendersOf(facts: readonly { readonly from: number }[]): number[] {
  return sortUnique(facts.map(({ from }) => from));
}
