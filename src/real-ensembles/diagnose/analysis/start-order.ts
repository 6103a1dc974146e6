/** The only place that decides in which order servers start. `messages/start-order.en.ts` words it. */

import { sidsOf, sortUnique } from "../../../core/lists.ts";
import { isServingState } from "../../logs/server-states/server-states.ts";
import type { LinkedFindings } from "../engine/causes.ts";
import type { RuleSet } from "../engine/rule.ts";
import type { Facts } from "../facts/facts.ts";
import { determineLeadership, findServingServers } from "../facts/leadership.ts";
import type { Members } from "../facts/membership.ts";
import { maySplit } from "../facts/own-lists.ts";
import type { Diagnosis, Situation } from "../model/diagnosis.ts";
import { type Finding, type FindingOf, includesAll, includesAny, isAmong, ofKind } from "../model/finding.ts";
import type { DiskPlan, StartOrder, UnsafeVoter } from "../model/start-order.ts";
import { listDamagedServers } from "./data-advice.ts";
import { adviseOnDisks, listDisks, listEmptyServers, listMyidsWithoutData } from "./data-directories.ts";
import { isKnownEmpty } from "./empty-starts.ts";
import { isReturnProvenSafe } from "./safe-return.ts";
import { findUnsafeElectors, findUnsafeVoters } from "./unsafe-voters.ts";

interface Outage {
  readonly members: Members;
  readonly unsafe: readonly UnsafeVoter[];
  /** The servers that cannot return with their data. */
  readonly damaged: readonly number[];
  /** Whether an unsafe voter may already have helped to elect a leader. */
  readonly hasElected: boolean;
}

/**
 * A quorum has logged each confirmed write, so any quorum of voters that kept their data elects a leader that has it.
 * If they are too few, no more than a bare quorum may run. Its leader needs every vote, and so has the newest data.
 *
 * @returns undefined if any order is safe
 */
export function decideStartOrder({ members, unsafe, damaged, hasElected }: Outage): StartOrder | undefined {
  if (unsafe.length === 0) return undefined;
  if (hasElected) return { kind: "compare", why: "elected", unsafe };
  const kept = members.participants.filter((sid) => !sidsOf(unsafe).includes(sid) && !damaged.includes(sid));
  if (members.hasQuorum(kept)) return { kind: "kept-first", kept, unsafe };

  if (includesAny(members.participants, damaged)) return { kind: "compare", why: "damaged", unsafe };
  const mayGetDataBack = unsafe.some(({ why }) => why === "no-folder");
  if (kept.length === 0 && !mayGetDataBack) return { kind: "compare", why: "none-intact", unsafe };
  const { need, unit, guessed } = members.supportOf(kept);
  if (unit !== "votes" || guessed || !areInterchangeable(unsafe)) return { kind: "compare", why: "unclear", unsafe };
  return { kind: "kept-first", kept, addUntil: need, unsafe };
}

/** Otherwise a voter that is left out may have the only copy of a write. */
function areInterchangeable(unsafe: readonly UnsafeVoter[]): boolean {
  const areEmpty = unsafe.every(({ why }) => why === "emptied" || why === "no-folder");
  return areEmpty || unsafe.every(({ why }) => why === "full-disk");
}

export function findStartOrder(
  { causes, explained }: LinkedFindings,
  facts: Facts,
  rules: RuleSet,
): StartOrder | undefined {
  const { members } = facts;
  const current = [...causes, ...explained].filter(({ past }) => !past);
  const problems = current.filter(({ severity }) => severity !== "note");
  // The fix for a split stops and saves every server, and all other fixes wait for it.
  if (members.participants.length < 2 || maySplit(causes, facts)) return undefined;

  const suspects = findUnsafeVoters(problems, facts);
  const electors = findUnsafeElectors(suspects, problems, facts);
  const hasElected = electors.length > 0;
  if (determineLeadership(facts).isSeen && !hasElected) return undefined;

  const [newest] = ofKind("newest-data", current);
  const onDisk = (newest ? listEmptyServers(facts) : []).map((sid): UnsafeVoter => ({ sid, why: "emptied" }));
  const candidates = [...electors, ...suspects, ...onDisk];
  const unsafe = members.participants.flatMap((sid) => candidates.find((voter) => voter.sid === sid) ?? []);
  const others = members.participants.filter((sid) => !sidsOf(unsafe).includes(sid));
  const plan = newest && findDiskPlan(newest, suspects, facts);
  // Without logs, the findings about the directories say what to do in all harder cases.
  if (facts.logs.length === 0) return plan && { kind: "disks", inputs: newest.inputs, plan, unsafe: [] };
  const isRisky = unsafe.length > 0 || (newest !== undefined && adviseOnDisks(facts)?.plan !== undefined);
  if (!isRisky || !mayNeedStart(others, problems, facts, rules)) return undefined;

  const order = decideStartOrder({
    members,
    unsafe,
    hasElected,
    damaged: listDamagedServers({ facts, current, rules }),
  });
  const withData = [...others, ...sidsOf(unsafe.filter(({ why }) => hasElected || why !== "emptied"))];
  if (!newest || !includesAll(sidsOf(listDisks(facts) ?? []), withData)) return order;
  return {
    kind: "disks",
    inputs: newest.inputs,
    ...(order?.kind === "compare" && { why: order.why }),
    ...(plan && { plan }),
    unsafe,
  };
}

/** Undefined if the order needs a caveat, which `explain` then gives. */
function findDiskPlan(
  newest: FindingOf<"newest-data">,
  suspects: readonly UnsafeVoter[],
  facts: Facts,
): DiskPlan | undefined {
  const { plan, best, doubt } = adviseOnDisks(facts) ?? {};
  if (plan?.kind !== "order" || !best || hasLeader(facts)) return undefined;
  if (best.mayBeAcknowledged || doubt || newest.incomplete.length > 0) return undefined;
  if (best.assumes.includes("all-voters-given") || facts.members.supportOf(plan.first).guessed) return undefined;
  // The user may have copied only the myid file of a server.
  const emptied = sidsOf(suspects.filter(({ why }) => why === "emptied"));
  if (!listMyidsWithoutData(facts).every(({ id }) => isAmong(id, emptied))) return undefined;
  return { first: plan.first, later: plan.later };
}

/** False if `voters` may be serving clients, and nothing shows that one of them is missing. */
function mayNeedStart(voters: readonly number[], problems: readonly Finding[], facts: Facts, rules: RuleSet): boolean {
  const missing = ofKind("no-quorum", problems).flatMap((finding) => sidsOf(finding.missing));
  if (includesAny(voters, [...missing, ...problems.flatMap(rules.absent)])) return true;
  // A short absence is not a finding, but the reader will start that server next.
  if (determineLeadership(facts).isSeen) return includesAny(voters, listAbsent(facts));
  if (problems.length === 0) return false;
  return facts.members.surelyLacksQuorum(
    voters.filter((sid) => isServingState(facts.states.finalState(sid)) !== false),
  );
}

/** Only the leader's log shows that a server without a log does not follow. */
function listAbsent(facts: Facts): readonly number[] {
  const { leader, following, missing, unlogged } = determineLeadership(facts);
  if (!isAmong(leader, facts.loggedSids)) return missing;
  return [...missing, ...unlogged.filter((sid) => !following.includes(sid))];
}

/** Logs often cannot tell a wiped or restored server from one that is only behind. The operator can. */
export function describeHiddenLoss(
  facts: Facts,
  looked: Diagnosis["looked"],
  findings: readonly Finding[],
  rules: RuleSet,
): Pick<Situation, "mayHideLoss"> {
  const { members } = facts;
  const showsServers = looked.logs + looked.answers + looked.dataFiles > 0;
  if (!showsServers || !hasSeveralVoters(facts)) return {};
  const { participants } = members;
  const observers = members.sids.filter((sid) => !participants.includes(sid));
  const mayHaveData = (sid: number) => !isKnownEmpty(sid, facts);
  // One log may name no other voter.
  if (!hasLeader(facts))
    return participants.some(mayHaveData) || participants.length < 2 ? { mayHideLoss: { observers } } : {};
  const absent = listMayReturn(facts, findings, rules).filter(
    (sid) => mayHaveData(sid) && !isReturnProvenSafe(sid, facts),
  );
  return absent.length > 0 ? { mayHideLoss: { observers, absent: sortUnique(absent) } } : {};
}

/** The voters that are not seen to serve, and that are absent or have a problem. An error may keep any voter out. */
function listMayReturn(facts: Facts, findings: readonly Finding[], rules: RuleSet): number[] {
  const { members, states } = facts;
  const current = findings.filter(({ past }) => !past);
  const problems = current.filter(({ severity }) => severity !== "note");
  const named = [...current.flatMap(rules.absent), ...problems.flatMap((problem) => rules.involved(problem))];
  const hasError = problems.some(({ severity }) => severity === "error");
  // The logs of the others may name no voter that has failed to start.
  const voters = members.isIncomplete
    ? [...members.participants, ...named.filter((sid) => !members.has(sid))]
    : members.participants;
  const serving = findServingServers(facts);
  const absent = [...listAbsent(facts), ...named];
  return voters.filter((sid) => states.isOut(sid) || (!serving.includes(sid) && (hasError || absent.includes(sid))));
}

/** A status response can show a leader without telling which server that is. */
function hasLeader(facts: Facts): boolean {
  if (determineLeadership(facts).isSeen) return true;
  return facts.logs.length === 0 && facts.answers.some(({ mode }) => mode === "leader" || mode === "follower");
}

/** One log may name no peer, but only a member of an ensemble has an id or waits for a leader. */
function hasSeveralVoters({ members, loggedSids, myids, tallies, answers }: Facts): boolean {
  if (members.participants.length > 1 || answers.some(({ mode }) => mode === "not-serving")) return true;
  return loggedSids.length + myids.length > 0 && tallies.of("stand-alone").length === 0;
}

/** Emptied voters that have elected nobody need no rebuild, because the right leader sends them its data. */
export function isRepairedByOrder({ kind }: Finding, order: StartOrder | undefined): boolean {
  return kind === "data-lost" && (order?.kind === "kept-first" || (order?.kind === "disks" && !order.why));
}

/** Whether the finding's fix saves the data of all servers, and says by itself when to start them. */
export function hasOwnOrder({ dataFound, disksRead }: Pick<Finding, "dataFound" | "disksRead">): boolean {
  return dataFound !== undefined || disksRead === true;
}

/** A report gives only one way to bring the ensemble back. `reported` has the findings with their advice. */
export function yieldToRepair(order: StartOrder | undefined, reported: readonly Finding[]): StartOrder | undefined {
  return order && reported.some(hasOwnOrder) ? { kind: "repair", unsafe: order.unsafe } : order;
}
