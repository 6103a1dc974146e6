/** The one "would have" of `--why-not`. The JSON has every result of the search, and its proof. */

import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { type ChangedElection, findChangedEarlierElection } from "./first-difference.ts";
import type { ChangeFact, WhyNot } from "./results.ts";
import { countRefusedWrites, type RunWrites, type WriteLoss } from "./write-losses.ts";

export interface Counterfactual {
  /** All changes, in `--what-if` syntax. */
  readonly text: string;
  /** Without the change of `raisedLeader`. */
  readonly changes: readonly ChangeFact[];
  /** The initial leader, if it needs the same value as its follower. */
  readonly raisedLeader: number | undefined;
  /** The server led in the real run too, and would have gone on leading. */
  readonly staysLeader: boolean;
  readonly earlierElection: ChangedElection | undefined;
  readonly lostWrites: WriteLoss | undefined;
  /** Without these writes, a server that missed them is not behind. */
  readonly refusedWrites: number;
}

/** The search for the text tries no more, which also makes it much faster. */
export const maxToldChanges = 2;

/** Undefined if the search found nothing that helps a reader. */
export function findCounterfactual(
  { sid, before, loss, smallest }: WhyNot,
  view: ZooKeeperView,
  writes: RunWrites,
): Counterfactual | undefined {
  if (smallest?.kind !== "found" || smallest.followersAhead) return undefined;
  const { text, changes, raisedLeader, lostWrites } = smallest;
  const changesEpoch = changes.some(({ field }) => field === "epoch");
  // Nobody can give a server an epoch, so it is an answer only where epochs decided.
  if (changesEpoch && loss?.criterion !== "peerEpoch") return undefined;
  // Without a leader, no vote was too low.
  if (changes.some(isData) && before.answer.kind === "none") return undefined;

  const after = smallest.after.explanation;
  const { answer } = after;
  const wasElectedThen = (t: number) =>
    view.ofType("decide").some(({ event }) => event.leader === sid && event.t === t);
  return {
    text,
    changes: changes.filter((change) => !(isData(change) && "sid" in change && change.sid === raisedLeader)),
    raisedLeader,
    staysLeader: answer.kind === "in-office" || (answer.kind === "elected" && wasElectedThen(answer.t)),
    // Other changes can move the steps, so that a number would be ambiguous.
    earlierElection: changes.every(isData) ? findChangedEarlierElection(before, after) : undefined,
    lostWrites,
    refusedWrites: countRefusedWrites(writes, smallest.after.writes),
  };
}

function isData({ field }: ChangeFact): boolean {
  return field === "zxid" || field === "epoch";
}
