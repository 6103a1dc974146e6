/**
 * A quorum saves each epoch before its leader serves, so every later leader begins a higher one
 * (Leader.getEpochToPropose). If an epoch begins again, a quorum has lost its data or got an older copy.
 */

import { counterOf, epochOf } from "../../../core/zxid.ts";
import type { WonElection } from "../evidence/server-log/own-elections.ts";
import type { Replacement } from "../evidence/server-log/zxid-tracker.ts";
import type { Facts } from "../facts/facts.ts";
import { ensembleKeyOf } from "../facts/group-logs.ts";
import { findNextRebuildMs } from "../facts/repairs.ts";
import { namesSuggestDifferentEnsembles } from "../parse/ensemble-names.ts";

interface Term extends WonElection {
  readonly leader: number;
}

/** A server dropped the writes of the term `lost`, which the term `reused` and all later ones lack. */
export interface ReusedEpochLoss {
  readonly sid: number;
  readonly replacement: Replacement;
  /** The leader whose data the server took. */
  readonly leader: number;
  readonly lost: Term;
  readonly reused: Term;
}

export function findReusedEpochLosses(facts: Facts): ReusedEpochLoss[] {
  const terms = listTerms(facts);
  const reusing = terms.filter(({ epoch }, at) => epoch <= (terms[at - 1]?.epoch ?? 0));
  if (reusing.length === 0) return [];
  return [...facts.data].flatMap(([sid, { replacements }]) =>
    replacements.flatMap((replacement) => findLoss(sid, replacement, terms, reusing, facts) ?? []),
  );
}

/** In order of time. */
function listTerms({ data }: Facts): Term[] {
  const terms = [...data].flatMap(([leader, { elections }]) => elections.won.map((one) => ({ ...one, leader })));
  return terms.sort((a, b) => a.ms - b.ms);
}

function findLoss(
  sid: number,
  replacement: Replacement,
  terms: readonly Term[],
  reusing: readonly Term[],
  facts: Facts,
): ReusedEpochLoss | undefined {
  const { ownZxid, joinedMs, evidence } = replacement;
  const epoch = epochOf(ownZxid.zxid);
  if (counterOf(ownZxid.zxid) === 0) return undefined;
  // Both histories have zxids in this epoch. Only the time at which the server last had a leader tells them apart.
  const lost = terms.findLast((term) => term.epoch === epoch && term.beganMs <= joinedMs);
  const reused = reusing.find((term) => term.epoch <= epoch && term.beganMs > joinedMs);
  if (!lost || !reused || reused.voters.includes(sid)) return undefined;
  // A wrong clock can put terms out of order, but cannot show one epoch twice.
  if (!terms.some((term) => term.epoch === epoch && term.beganMs > joinedMs)) return undefined;

  const joined = terms.find((term) => term.ms >= reused.ms && isJoinedTerm(term, sid, replacement));
  if (!joined) return undefined;
  const ms = evidence.ms ?? 0;
  // A rebuild gives up the other history on purpose.
  if (findNextRebuildMs(lost.ms, facts) <= ms) return undefined;
  if ([sid, lost.leader, reused.leader].some((one) => hasLogsOfSeveralEnsembles(one, ms, facts))) return undefined;
  return { sid, replacement, leader: joined.leader, lost, reused };
}

/** The votes must match, because the times also fit a leader of another ensemble. */
function isJoinedTerm(term: Term, sid: number, { leaderVote, evidence }: Replacement): boolean {
  const ms = evidence.ms ?? 0;
  if (term.beganMs > ms) return false;
  if (leaderVote) return leaderVote.leader === term.leader && leaderVote.zxid === term.zxid;
  return term.voters.includes(sid);
}

function hasLogsOfSeveralEnsembles(sid: number, untilMs: number, { logs }: Facts): boolean {
  const own = logs.filter((log) => log.sid === sid && (log.first.ms ?? 0) <= untilMs);
  const [file = "", ...others] = own.map(({ first }) => first.file);
  return others.some(
    (other) => ensembleKeyOf(file) !== ensembleKeyOf(other) || namesSuggestDifferentEnsembles(file, other, sid),
  );
}
