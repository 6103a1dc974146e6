import type { Block } from "../../../render/blocks.ts";
import { maxOf } from "../../../trace/cluster/extremes.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import { sameVote } from "../../../trace/cluster/vote-order.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { condenseThreshold } from "../../../trace/view/condense-threshold.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { roundOf } from "../../explain/select.ts";
import type { Fact, InitialVoteFact, Part, VoteChangedFact, VoteLostFact } from "../../facts/explanation.ts";
import type { ComparedVote } from "../../locales/en/explain-full.ts";
import { type ExplainContext, factsOfKind, findUncomparedField, formatVote, toComparedVote } from "./context.ts";
import { formatJavaReferences } from "./java-references.ts";

/** Whether all who look find a leader that others follow already. */
export function isJoinOnlyRound({ facts }: Part): boolean {
  return factsOfKind(facts, "joined").length > 0 && factsOfKind(facts, "decided").length === 0;
}

/**
 * A round as blocks: what each server did, those that did the same in one sentence; nothing where votes only agree.
 *
 * @param rounds that are told together: more than one only where their numbers say nothing
 * @param facts of the part that are of these rounds
 */
export function renderRounds(
  rounds: readonly number[],
  facts: readonly Fact[],
  part: Part,
  context: ExplainContext,
): Block[] {
  const { selection } = context;
  const entries = [...ownVotes(facts, context), ...rows(facts, context)];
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

/** As in the tables: after the last vote was cast, votes are only counted, or answers arrive. */
function heading(round: number, facts: readonly Fact[], part: Part, { messages, words }: ExplainContext): Block {
  const isOwn = facts.every((fact) => fact.kind === "initial-vote" && isForItself(fact));
  if (isJoinOnlyRound(part) && !isOwn) {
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

/** A vote for itself, or an observer's, which is none; of what was not heard from the beginning it may be another. */
function isForItself({ sid, vote }: InitialVoteFact): boolean {
  return vote.leader === null || vote.leader === sid;
}

const castKinds: readonly Fact["kind"][] = ["initial-vote", "vote-changed", "election-joined"];

/** Of a vote that came from another server. */
const voteKinds: readonly Fact["kind"][] = ["vote-changed", "vote-lost", "election-joined", "agreed", "older-election"];

interface Entry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}

/** "1 votes (1, 8), 2 votes (2, 8)." in one sentence. */
function ownVotes(facts: readonly Fact[], context: ExplainContext): Entry[] {
  const cast = factsOfKind(facts, "initial-vote");
  const votes = cast.filter(({ vote }) => vote.leader !== null);
  const observers = cast.filter(({ vote }) => vote.leader === null);
  const texts = votes.map(({ sid, vote }) => ({ sids: [sid], vote: formatVote(vote, context) }));
  const { words } = context;
  const said = votes.length > condenseThreshold ? words.ownVoteEach(sidsOf(votes)) : words.ownVotes(texts);
  return [
    ...(texts.length > 0 ? [{ text: said, kinds: ["initial-vote"] as const }] : []),
    ...(observers.length > 0 ? [{ text: words.noVote(sidsOf(observers)), kinds: ["initial-vote"] as const }] : []),
  ];
}

/** The other facts server by server; servers with the same sentence share it. */
function rows(facts: readonly Fact[], context: ExplainContext): Entry[] {
  const told = facts.filter(({ kind }) => kind !== "initial-vote");
  const bySid = groupBy(told, (fact) => ("sid" in fact ? String(fact.sid) : ""));
  const sentences = bySid.map((own) => {
    const sid = sidsOf(own.flatMap((fact) => ("sid" in fact ? [fact] : [])))[0] ?? 0;
    // A row says the same as another when its sentence does but for the server's own number.
    return { sid, own, key: rowText([-1], own, context) };
  });
  return groupBy(
    sentences.filter(({ key }) => key !== ""),
    ({ key, sid }) => (isShared(key) ? key : String(sid)),
  ).map((group) => {
    const [{ own }] = group;
    return { text: rowText(sidsOf(group), own, context), kinds: own.map(({ kind }) => kind) };
  });
}

/** Whether a sentence can speak of several servers: one that says "it" cannot. */
function isShared(key: string): boolean {
  return key.split("-1").length === 2;
}

/** What these servers did in the round, in order; empty where there is nothing to tell. */
function rowText(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string {
  // What it did in one election comes before its move to a newer one.
  const moves = facts.flatMap((fact, at) => (fact.kind === "election-joined" ? [at] : []));
  const bounds = [0, ...moves, facts.length];
  const stretches = bounds.slice(1).map((end, at) => facts.slice(bounds[at], end));
  return context.words.paragraph(stretches.flatMap((stretch) => stretchTexts(sids, stretch, context)));
}

function stretchTexts(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string[] {
  const { words, selection } = context;
  const texts = [
    ...joinedElections(sids, facts, context),
    ...changes(sids, facts, context),
    ...ignored(sids, facts, context),
    ...reports(sids, facts, context),
    ...factsOfKind(facts, "wait-broken").map(({ vote, better, waited }) =>
      words.waitBroken(sids, formatVote(vote, context), formatVote(better, context), waited),
    ),
  ];
  // In the whole story agreement shows in the decision.
  if (selection.server === undefined && selection.round === undefined) return texts;
  const agreed = groupBy(factsOfKind(facts, "agreed"), ({ vote }) => formatVote(vote, context)).map((group) =>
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
    const cast = vote === null ? context.messages.noVote : formatVote(vote, context);
    return context.words.electionJoined(
      sids,
      from,
      electionEpoch,
      toComparedVote(received, comparison, context),
      cast,
      wins,
    );
  });
}

/** The votes that it changed to, or the one it kept, and the votes that lost against these. */
function changes(sids: readonly number[], facts: readonly Fact[], context: ExplainContext): string[] {
  const { words } = context;
  const changed = factsOfKind(facts, "vote-changed");
  const held = changed.at(-1)?.vote;
  const joined = factsOfKind(facts, "election-joined");
  const told = ({ vote, comparison }: VoteLostFact) =>
    joined.some(({ received, comparison: by }) => sameVote(received, vote) && by?.rule === comparison?.rule);
  const lost = distinct(factsOfKind(facts, "vote-lost").filter((fact) => !told(fact))).map((fact) =>
    lostOf(fact, held, context),
  );
  if (changed.length > 0) {
    // A vote that stays the same when the server begins anew is one; its own it did not take from anybody.
    const others = changed.filter(
      ({ vote, was }, at) => !sameVote(vote, at === 0 ? was : (changed[at - 1]?.vote ?? null)),
    );
    const steps = others.map(({ vote, comparison }) => toComparedVote(vote, comparison, context));
    return [
      ...(steps.length > 0 ? [words.changes(sids, steps, behindOf(changed))] : []),
      ...(lost.length > 0 ? [words.alsoLost(lost)] : []),
    ];
  }
  const first = factsOfKind(facts, "vote-lost").find((fact) => !told(fact));
  if (!first) return [];
  return first.against ? [words.keeps(sids, formatVote(first.against, context), lost)] : [words.alsoLost(lost)];
}

/** A vote that lost; it is told against which, unless that is the one that the server holds in the end. */
function lostOf(
  { vote, against, comparison }: VoteLostFact,
  held: Vote | undefined,
  context: ExplainContext,
): ComparedVote {
  const judged = toComparedVote(vote, comparison, context);
  if (!against || !held || sameVote(against, held)) return judged;
  return { ...judged, to: formatVote(against, context) };
}

/** What the first vote given up was ahead in, where that was its server's own and the number never came to count. */
function behindOf(changed: readonly VoteChangedFact[]): "zxid" | "sid" | undefined {
  const [first] = changed;
  return first?.comparison && first.was?.leader === first.sid ? findUncomparedField(first.comparison) : undefined;
}

/** Of equal votes that lost alike, one. */
function distinct(lost: readonly VoteLostFact[]): VoteLostFact[] {
  const key = ({ vote, comparison }: VoteLostFact) =>
    `${vote.leader} ${vote.zxid} ${vote.peerEpoch} ${comparison?.rule}`;
  return groupBy(lost, key).map(([first]) => first);
}

function ignored(sids: readonly number[], facts: readonly Fact[], { words }: ExplainContext): string[] {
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

function reports(sids: readonly number[], facts: readonly Fact[], { words, explanation }: ExplainContext): string[] {
  const reported = factsOfKind(facts, "reported");
  if (reported.length === 0) return [];
  // Of the notifications of a large ensemble only the last is there: who joined tells of all.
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
