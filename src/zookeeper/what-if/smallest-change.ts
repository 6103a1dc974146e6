import { type Change, formatChanges, targetOf } from "../../scenario/model/what-if-change.ts";
import type { Explanation, Loss } from "../explain/explanation.ts";
import { finalLeaderOf } from "../explain/first-difference.ts";
import { toChangeFact } from "./describe-change.ts";
import { minimizeChanges } from "./drop-unneeded-changes.ts";
import { proposeFixes } from "./propose-changes.ts";
import { type RerunnableScenario, Trials } from "./rerun-with-changes.ts";
import type { NoChange, SmallestChange } from "./result-types.ts";

/** A large ensemble can need many, because each fix starts at most one missing server. */
const maxFixes = 30;

/** Repeats three steps: simulate, find why the server lost, and remove that cause. */
export function findSmallestChange(scenario: RerunnableScenario, sid: number): SmallestChange {
  const trials = new Trials(scenario, sid);
  let changes: readonly Change[] = [];
  for (let fixes = 0; fixes < maxFixes; fixes++) {
    const trial = trials.runWith(changes);
    if (!trial) break;
    const { explanation } = trial.run;
    const loss = explanation.others.find((other) => other.sid === sid);
    if (!loss) return found(trials, changes);
    const candidates = proposeFixes(loss, trial.cluster, explanation).map((fix) => mergeChanges(changes, fix));
    const next = candidates.find((candidate) => trials.wins(candidate)) ?? candidates.find(makesProgress(trials, loss));
    if (!next) {
      const { servers, answer } = explanation;
      return notFound(trials, changes, reasonOf(loss, candidates.length > 0), { servers, answer, loss });
    }
    changes = next;
  }
  return notFound(trials, changes, "not-found");
}

/** If both set the same field of a server, `others` takes precedence. */
export function mergeChanges(changes: readonly Change[], others: readonly Change[]): Change[] {
  const replaced = new Set(others.map(targetOf));
  return [...changes.filter((change) => !replaced.has(targetOf(change))), ...others];
}

/** Progress is losing for another reason or to another vote, or starting a server while a quorum is still missing. */
function makesProgress(trials: Trials, before: Loss) {
  return (changes: readonly Change[]): boolean => {
    const explanation = trials.runWith(changes)?.run.explanation;
    const loss = explanation?.others.find(({ sid }) => sid === before.sid);
    if (!loss) return false;
    if (loss.criterion !== before.criterion) return true;
    if (loss.criterion === "short")
      return changes.some((change) => change.field === "up" && isUp(change.sid, explanation));
    const [one, other] = [loss.winner, before.winner];
    return one?.leader !== other?.leader || one?.zxid !== other?.zxid || one?.peerEpoch !== other?.peerEpoch;
  };
}

function isUp(sid: number, explanation: Explanation | undefined): boolean {
  return explanation?.answer.kind === "none" && explanation.answer.up.includes(sid);
}

function found(trials: Trials, changes: readonly Change[]): SmallestChange {
  const isOwn = (change: Change) => !("sid" in change) || change.sid === trials.sid;
  const least = minimizeChanges(trials, [...changes.filter(isOwn), ...changes.filter((change) => !isOwn(change))]);
  const after = least && trials.runWith(least.changes)?.run;
  if (!least || !after) return notFound(trials, changes, "not-found");
  const asFact = (change: Change) => toChangeFact(change, trials.cluster);
  return {
    kind: "found",
    changes: least.changes.map(asFact),
    text: formatChanges(least.changes),
    after,
    attempts: least.attempts.map(({ change, instead, changes, run }) => ({
      change: asFact(change),
      instead: instead && asFact(instead),
      text: formatChanges(changes),
      leader: finalLeaderOf(run.explanation),
    })),
  };
}

type After = Extract<SmallestChange, { kind: "none" }>["after"];

function notFound(trials: Trials, changes: readonly Change[], reason: NoChange, after?: After): SmallestChange {
  const facts = changes.map((change) => toChangeFact(change, trials.cluster));
  return { kind: "none", reason, changes: facts, text: formatChanges(changes), ...(after && { after }) };
}

/** `tried` is true if the last step of the search tested at least one change. */
function reasonOf({ criterion, winner }: Loss, tried: boolean): NoChange {
  if (criterion === "cut-off" || criterion === "no-election") return criterion;
  if (criterion === "short") return "no-quorum";
  const byNumber = criterion === "peerEpoch" || criterion === "zxid" || criterion === "sid";
  return byNumber && winner && !tried ? "limit" : "not-found";
}
