/** The reason of `--why-not` in a simulation: what happened at the last election, and what holds at the end. */

import type { DecidingValue } from "../../messages/election-table.en.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { isQuorum } from "../../trace/cluster/quorum.ts";
import type { DecideEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { Stuck } from "../../trace/trackers/stuck-servers.ts";
import { isEpochStart } from "../../zxid.ts";
import type { Answer, Loss } from "../explanation.ts";
import { isOutvoted } from "../losses/criteria.ts";
import { findOrigin } from "../short/deciding-values.ts";
import { stepAt } from "../short/statements.ts";

/** The election that made the final leader. `step` is undefined if the reader knows it. */
export interface LastElection {
  readonly leader: number;
  readonly step: number | undefined;
}

/** Why a server is not running. */
export type Absence =
  | { readonly how: "off" }
  /** "stopped": the server exited by itself. */
  | { readonly how: "failed" | "stopped"; readonly step: number; readonly wasLeader: boolean };

/** The step that paused a leader, or cut it off. */
export interface Isolation {
  readonly how: "paused" | "cut-off";
  readonly step: number;
}

export type Reason =
  // At the end of the run.
  | { readonly kind: "down"; readonly absence: Absence }
  | { readonly kind: "paused"; readonly sids: readonly number[] }
  /** The answer of `explain`: who leads, or why nobody does. */
  | { readonly kind: "answer" }
  /** Enough voters are up, but there is no leader. */
  | { readonly kind: "stuck"; readonly stuck: Stuck }
  | { readonly kind: "no-election" | "follows"; readonly leader: number }
  /** A lesson: a server that joins later does not replace the leader. */
  | { readonly kind: "leader-stays" }
  // Earlier.
  | { readonly kind: "lost-majority"; readonly step: number }
  | { readonly kind: "led-until"; readonly isolation: Isolation }
  | { readonly kind: "elected-without" | "was-paused" | "was-cut-off" | "outvoted"; readonly election: LastElection }
  /** What "was-cut-off" adds to "led-until". */
  | { readonly kind: "had-minority"; readonly election: LastElection }
  | { readonly kind: "too-late"; readonly absence: Absence; readonly election: LastElection }
  | { readonly kind: "origin"; readonly value: DecidingValue }
  /** `Loss` says it all. "worse-vote" follows another reason. */
  | { readonly kind: "loss" | "worse-vote" };

export function findReasons(loss: Loss, answer: Answer, timeline: Timeline): Reason[] {
  const absence = findAbsence(loss.sid, timeline.end, timeline);
  const down: Reason[] = absence ? [{ kind: "down", absence }] : [];
  const isBarred = loss.criterion === "observer" || loss.criterion === "weight" || loss.criterion === "member";
  const own: Reason[] = isBarred ? [{ kind: "loss" }, ...down] : down;
  if (answer.kind === "none") return [...own, ...explainNoLeader(loss.sid, answer, timeline)];
  if (isBarred) return own;

  const { leader } = answer;
  if (answer.kind === "in-office") return [...down, { kind: "no-election", leader }];
  const { view } = timeline;
  const decision = view.ofType("decide").findLast(({ event }) => event.sid === leader && event.leader === leader);
  if (answer.kind !== "elected" || !decision) return [...down, { kind: "answer" }];

  const step = stepAt(view, decision.index);
  if (absence && findLastChange(loss.sid, timeline.end, timeline) < decision.index) {
    const isSameStep = absence.how !== "off" && absence.step === step;
    const election = { leader, step: isSameStep || view.steps.length === 1 ? undefined : step };
    return [...down, { kind: "elected-without", election }];
  }
  const election = { leader, step: view.steps.length === 1 ? undefined : step };
  return [...explainElection(loss, decision, election, timeline), ...down];
}

function explainNoLeader(sid: number, answer: Extract<Answer, { kind: "none" }>, timeline: Timeline): Reason[] {
  const { view, end } = timeline;
  const reasons: Reason[] = [];
  const ended = timeline.terms.at(-1)?.ended;
  if (ended?.event.sid === sid && ended.event.reason === "quorum-lost" && timeline.stateAt(sid, end) !== "DOWN") {
    reasons.push({ kind: "lost-majority", step: stepAt(view, ended.index) });
  }

  // If too few voters are up, a partition does not matter.
  const stuck = isQuorum(answer.support) ? timeline.stuckAt(end) : [];
  const relevant = stuck.find(({ sids }) => sids.includes(sid)) ?? stuck[0];
  reasons.push(relevant ? { kind: "stuck", stuck: relevant } : { kind: "answer" });

  const sids = answer.up.filter((voter) => view.servers.of(voter, end)?.presence === "paused");
  if (sids.length === 0) return reasons;
  const paused: Reason = { kind: "paused", sids };
  const isolation = findIsolationAsLeader(sid, end, timeline);
  if (isolation?.how === "paused") return [{ kind: "led-until", isolation }, ...reasons, paused];
  return sids.includes(sid) ? [paused, ...reasons] : [...reasons, paused];
}

/** An event comes before the votes: a server that missed the election would have lost with any vote. */
function explainElection(
  loss: Loss,
  decision: Occurrence<DecideEvent>,
  election: LastElection,
  timeline: Timeline,
): Reason[] {
  const { sid, criterion } = loss;
  const { view, end } = timeline;
  const isPaused = view.servers.of(sid, end)?.presence === "paused";
  const isFollowing = !isPaused && timeline.followersAt(election.leader, end).includes(sid);
  const stays: Reason[] = isFollowing ? [{ kind: "leader-stays" }] : [];
  const absence = findAbsence(sid, decision.index, timeline);
  if (absence) {
    const late: Reason = { kind: "too-late", absence, election };
    return isOutvoted(loss) ? [late, { kind: "worse-vote" }] : [late, ...stays];
  }
  // The lesson is about the new leader. On its own, it would seem to be about a server that led before.
  const rejoined: Reason[] = isFollowing ? [{ kind: "follows", leader: election.leader }, ...stays] : [];
  const isolation = isOutvoted(loss) ? undefined : findIsolationAsLeader(sid, decision.index, timeline);
  if (isolation) {
    const kind = loss.detail === "side" ? "had-minority" : "elected-without";
    const step = election.step === isolation.step ? undefined : election.step;
    return [{ kind: "led-until", isolation }, { kind, election: { ...election, step } }, ...rejoined];
  }
  if (loss.how === "pause") return [{ kind: "was-paused", election }, ...rejoined];
  if (loss.detail === "side") return [{ kind: "was-cut-off", election }, ...rejoined];
  if (!isOutvoted(loss)) return [{ kind: "loss" }];

  const isFromNoWrite = criterion === "peerEpoch" || (criterion === "zxid" && isEpochStart(decision.event.vote.zxid));
  const value = isFromNoWrite ? findOrigin(criterion, decision, view) : undefined;
  const outvoted: Reason = { kind: "outvoted", election };
  return value ? [outvoted, { kind: "origin", value }] : [outvoted];
}

/** Undefined unless the server has been paused or cut off from the time when it led until `moment`. */
function findIsolationAsLeader(sid: number, moment: number, { view }: Timeline): Isolation | undefined {
  const findHow = (index: number): Isolation["how"] | undefined => {
    const status = view.servers.of(sid, index);
    if (status?.presence === "paused") return "paused";
    return status?.isCutOff ? "cut-off" : undefined;
  };
  if (!findHow(moment)) return undefined;
  const step = view.steps.findLast(({ from }) => from < moment && !findHow(from));
  if (!step || view.servers.of(sid, step.from)?.state !== "LEADING") return undefined;
  const how = findHow(step.from + 1);
  return how && { how, step: step.number };
}

/** Undefined if the server is running at `moment`, even if it is paused. */
function findAbsence(sid: number, moment: number, timeline: Timeline): Absence | undefined {
  const { view } = timeline;
  const how = view.servers.of(sid, moment)?.presence;
  if (how === "off") return { how };
  if (how !== "failed" && how !== "stopped") return undefined;
  const index = findLastChange(sid, moment, timeline);
  return { how, step: stepAt(view, index), wasLeader: view.servers.of(sid, index)?.state === "LEADING" };
}

/** The index of the server's last `state` event before `moment`. A server without one has been down since event 0. */
function findLastChange(sid: number, moment: number, { view }: Timeline): number {
  return view.ofType("state", { from: 0, to: moment }).findLast(({ event }) => event.sid === sid)?.index ?? 0;
}
