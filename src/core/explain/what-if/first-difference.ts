import { sortUnique } from "../../lists.ts";
import { observersOf } from "../../timeline/history.ts";
import type {
  DecidedFact,
  ElectionJoinedFact,
  Explanation,
  InitialVoteFact,
  JoinedFact,
  Part,
  VoteChangedFact,
} from "../explanation.ts";

export type CastFact = InitialVoteFact | VoteChangedFact | ElectionJoinedFact;

/** What one server did at the point where two runs first differ. */
export type ServerAction =
  /** The server cast a vote. `fact` has the details. */
  | { readonly kind: "voted"; readonly fact: CastFact }
  /** The server chose a leader. */
  | { readonly kind: "settled"; readonly fact: DecidedFact | JoinedFact }
  /** The server neither voted nor chose a leader at this point. `vote` is the sid that it last voted for, or null. */
  | { readonly kind: "nothing"; readonly vote: number | null; readonly down: boolean };

export type FirstDivergence =
  | {
      readonly kind: "server";
      /**
       * Where the original and the `--what-if` simulation first differ, as `[original, changed]`. Each value is a
       * section number (`parts[].number`) in that simulation's explanation. It is null if the simulation has no
       * matching section.
       */
      readonly parts: readonly [number | null, number | null];
      /**
       * The voting round in which the original and the `--what-if` simulation first differ. Null if the first
       * difference is not a vote, but a server's final choice of leader.
       */
      readonly round: number | null;
      readonly sid: number;
      readonly deeds: readonly [ServerAction, ServerAction];
    }
  /**
   * The original and the `--what-if` simulation have the same votes, but end with different leaders. Null in `leaders`
   * means that a simulation ends without a leader.
   */
  | { readonly kind: "leader"; readonly leaders: readonly [number | null, number | null] };

/**
 * Finds the first difference between two simulations of an election. Returns null if there is none.
 *
 * It tries these kinds of difference in order:
 *
 * 1. A server votes for, or settles on, a different leader. Within a scenario step, votes are checked first.
 * 2. The simulations end with different leaders.
 * 3. A server changes its vote because of a different rule.
 * 4. A vote has a different epoch or zxid.
 *
 * If several servers differ in the same way, the earliest event wins. On a tie, the lowest sid wins.
 *
 * @param origins for each step of `other`, the index of the same step in `one`
 */
export function findFirstDivergence(
  one: Explanation,
  other: Explanation,
  origins: readonly (number | undefined)[],
): FirstDivergence | null {
  const votes = [createVoteLister(observersOf(one)), createVoteLister(observersOf(other))] as const;
  const pairs = pairParts(one.parts, other.parts, origins);
  for (const pair of pairs) {
    const found = divergenceIn(pair, votes) ?? divergenceIn(pair, [decisionsOf, decisionsOf], votes);
    if (found) return found;
  }
  const leaders = [one.leader, other.leader] as const;
  if (leaders[0] !== leaders[1]) return { kind: "leader", leaders };
  for (const aspect of [ruleOf, epochAndZxidOf]) {
    for (const pair of pairs) {
      const found = divergenceIn(pair, votes, votes, aspect);
      if (found) return found;
    }
  }
  return null;
}

export interface ChangedElection {
  /** From 1, in the original run. */
  readonly step: number;
  readonly was: number;
  readonly is: number;
}

/** The first election before the original run's last one that another server wins in a run with the same steps. */
export function findChangedEarlierElection(original: Explanation, changed: Explanation): ChangedElection | undefined {
  const last = original.parts.findLast((part) => winnerOf(part) !== undefined);
  for (const [index, own] of original.parts.entries()) {
    if (own === last) break;
    const [was, is] = [own, changed.parts[index]].map(winnerOf);
    if (own.step && was !== undefined && is !== undefined && was !== is) return { step: own.step.index + 1, was, is };
  }
  return undefined;
}

/** Whether the same servers lead in both runs, in the same order. */
export function haveSameLeaders(one: Explanation, other: Explanation): boolean {
  return listLeaders(one).join() === listLeaders(other).join();
}

/** Ends with null if no server leads at the end. */
function listLeaders(run: Explanation): (number | null)[] {
  const winners = run.parts.flatMap((part) => winnerOf(part) ?? []);
  const leaders = [...(run.initialLeader === null ? [] : [run.initialLeader]), ...winners, run.leader];
  return leaders.filter((sid, at) => sid !== leaders[at - 1]);
}

function winnerOf(part: Part | undefined): number | undefined {
  const decisions = part?.facts.filter((fact) => fact.kind === "decided");
  return decisions?.findLast(({ sid, leader }) => sid === leader)?.leader;
}

interface Pair {
  readonly parts: readonly [Part | undefined, Part | undefined];
  /** The sids that are down after each part. */
  readonly down: readonly [readonly number[], readonly number[]];
}

/** Aligns two runs step by step. A step that only one run has is paired with undefined. */
function pairParts(ones: readonly Part[], others: readonly Part[], origins: readonly (number | undefined)[]): Pair[] {
  const pairs: Pair[] = [];
  let a = 0;
  let b = 0;
  while (a < ones.length || b < others.length) {
    const extraSide = findExtraSide(ones[a], others[b], origins);
    const parts = [extraSide === "other" ? undefined : ones[a], extraSide === "one" ? undefined : others[b]] as const;
    pairs.push({ parts, down: [downAfter(parts[0], ones[a - 1]), downAfter(parts[1], others[b - 1])] });
    if (extraSide !== "other") a++;
    if (extraSide !== "one") b++;
  }
  return pairs;
}

function downAfter(part: Part | undefined, before: Part | undefined): readonly number[] {
  return (part ?? before)?.down ?? [];
}

/** Which run has a step here that the other lacks. */
function findExtraSide(
  one: Part | undefined,
  other: Part | undefined,
  origins: readonly (number | undefined)[],
): "one" | "other" | undefined {
  if (!one?.step || !other?.step) return undefined;
  const origin = origins[other.step.index];
  if (origin === undefined) return "other";
  return origin === one.step.index ? undefined : "one";
}

interface Act {
  readonly t: number;
  readonly round: number | null;
  readonly leader: number | null;
  readonly action: ServerAction;
}

type ComparedValue = (act: Act) => string | number | null;

const chosenLeader: ComparedValue = ({ leader }) => leader;

const ruleOf: ComparedValue = ({ action }) =>
  action.kind === "voted" && action.fact.kind !== "initial-vote" ? (action.fact.comparison?.rule ?? null) : null;

const epochAndZxidOf: ComparedValue = ({ action }) => {
  if (action.kind !== "voted" || !action.fact.vote) return null;
  const { peerEpoch, zxid } = action.fact.vote;
  return `${peerEpoch} ${zxid}`;
};

type Acts = ReadonlyMap<number, readonly Act[]>;
type ActsOf = (part: Part) => Acts;

/** If a server votes several times in a round, only its last vote is listed. */
function createVoteLister(observers: ReadonlySet<number>): ActsOf {
  return ({ facts }) => {
    const acts = new Map<number, Act[]>();
    for (const fact of facts) {
      if (fact.kind !== "initial-vote" && fact.kind !== "vote-changed" && fact.kind !== "election-joined") continue;
      if (fact.vote?.leader == null || observers.has(fact.sid)) continue;
      const { sid, t, round, vote } = fact;
      const list = acts.get(sid) ?? [];
      if (fact.kind !== "initial-vote" && list.at(-1)?.round === round) list.pop();
      acts.set(sid, [...list, { t, round, leader: vote.leader, action: { kind: "voted", fact } }]);
    }
    return acts;
  };
}

function decisionsOf({ facts }: Part): Acts {
  const acts = new Map<number, Act[]>();
  for (const fact of facts) {
    if (fact.kind !== "decided" && fact.kind !== "joined") continue;
    const { sid, t, leader } = fact;
    acts.set(sid, [...(acts.get(sid) ?? []), { t, round: null, leader, action: { kind: "settled", fact } }]);
  }
  return acts;
}

/**
 * Returns the earliest action in which a server differs.
 * @param votes used only to report the last vote of a server that did not act
 */
function divergenceIn(
  pair: Pair,
  actsOf: readonly [ActsOf, ActsOf],
  votes: readonly [ActsOf, ActsOf] = actsOf,
  aspect: ComparedValue = chosenLeader,
): FirstDivergence | undefined {
  const [one, other] = pair.parts;
  const ones: Acts = one ? actsOf[0](one) : new Map();
  const others: Acts = other ? actsOf[1](other) : new Map();
  let first: { act: Act; sid: number; acts: MismatchedActs } | undefined;
  for (const sid of sortUnique([...ones.keys(), ...others.keys()])) {
    const acts = findFirstMismatch(ones.get(sid) ?? [], others.get(sid) ?? [], aspect);
    const act = acts && earlier(...acts);
    if (act && (!first || act.t < first.act.t)) first = { act, sid, acts };
  }
  if (!first) return undefined;
  const { sid, act, acts } = first;
  const actionInRun = (side: 0 | 1): ServerAction => {
    const own = acts[side];
    return own && own.round === act.round ? own.action : describeInaction(sid, act.t, pair, side, votes[side]);
  };
  return {
    kind: "server",
    parts: [one?.number ?? null, other?.number ?? null],
    round: act.round,
    sid,
    deeds: [actionInRun(0), actionInRun(1)],
  };
}

type MismatchedActs = readonly [Act | undefined, Act | undefined];

function findFirstMismatch(
  ones: readonly Act[],
  others: readonly Act[],
  aspect: ComparedValue,
): MismatchedActs | undefined {
  for (let at = 0; at < Math.max(ones.length, others.length); at++) {
    const one = ones[at];
    const other = others[at];
    if ((one && aspect(one)) !== (other && aspect(other))) return [one, other];
  }
  return undefined;
}

function earlier(one: Act | undefined, other: Act | undefined): Act | undefined {
  if (!one || !other) return one ?? other;
  if (one.t !== other.t) return other.t < one.t ? other : one;
  return (other.round ?? 0) < (one.round ?? 0) ? other : one;
}

/** `side` is 0 for the original run, and 1 for the changed one. */
function describeInaction(sid: number, t: number, { parts, down }: Pair, side: 0 | 1, votes: ActsOf): ServerAction {
  const part = parts[side];
  const cast =
    part &&
    votes(part)
      .get(sid)
      ?.filter((act) => act.t < t);
  const still = part?.facts.find((fact) => fact.kind === "still-looking" && fact.sid === sid);
  const before = still?.kind === "still-looking" ? still.vote?.leader : undefined;
  return { kind: "nothing", vote: cast?.at(-1)?.leader ?? before ?? null, down: down[side].includes(sid) };
}
