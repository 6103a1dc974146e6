/**
 * The label "S2 fails" would tell the student that S2 won the election above it. So the sheet says "the leader fails",
 * and later "the previous leader is back". Such a leader is "hidden".
 */
import { type ParsedStep, parseStep, serversOf } from "../../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { findServingLeader } from "../rows/snapshot.ts";

export interface HiddenLeaders {
  /** The servers that the step's label calls "leader". */
  readonly calledLeader: readonly number[];
  /** The servers that are down or paused after the step, without a label that says so by their sid. */
  readonly secretlyDown: readonly number[];
}

interface StoppedLeader {
  readonly sid: number;
  readonly isPaused: boolean;
  readonly isHidden: boolean;
}

/** Returns one item for each step. */
export function findHiddenLeaders(view: ZooKeeperView): HiddenLeaders[] {
  const byStep: HiddenLeaders[] = [];
  /** The last to stop comes first. */
  let stopped: StoppedLeader[] = [];
  for (const { step, from } of view.steps) {
    const action = parseStep(step.action);
    const isStop = action.kind === "fail" || action.kind === "pause";
    const stopping = isStop ? findStopping(action, from, view) : [];
    const calledLeader = isStop ? listHidden(stopping) : listReturning(action, stopped);
    // A wipe leaves its servers down. Any other step brings them back, or stops them again.
    if (action.kind !== "wipe") stopped = stopped.filter(({ sid }) => !actsOn(action, sid));
    stopped = [...stopping, ...stopped];
    byStep.push({ calledLeader, secretlyDown: listHidden(stopped) });
  }
  return byStep;
}

function findStopping(action: ParsedStep, moment: number, view: ZooKeeperView): StoppedLeader[] {
  const leader = findServingLeader(moment, view);
  if (!leader || !actsOn(action, leader.sid)) return [];
  const leadsFromStart = leader.began === undefined;
  const hasCrashPoint = action.at !== undefined;
  // The sheet shows the first leader in the row "at first", and gives the result of a step that a crash point interrupts.
  const isShown = leadsFromStart || hasCrashPoint;
  return [{ sid: leader.sid, isPaused: action.kind === "pause", isHidden: !isShown }];
}

/**
 * The hidden leaders that a step brings back, if its label can call them "previous leader". That always means the one
 * that stopped last. So if S3 and then S2 failed as leaders, and only S3 restarts, the label must say "S3".
 */
function listReturning(action: ParsedStep, stopped: readonly StoppedLeader[]): number[] {
  const isResume = action.kind === "resume";
  const mayReturn = stopped.filter(({ isPaused }) => isPaused === isResume);
  const returning: number[] = [];
  for (const { sid, isHidden } of mayReturn) {
    const returnsUnnamed = isHidden && actsOn(action, sid);
    // The word cannot skip this leader, so those that stopped earlier need their sids.
    if (!returnsUnnamed) break;
    returning.push(sid);
  }
  return returning;
}

const actsOn = (action: ParsedStep, sid: number) => serversOf(action)?.includes(sid) ?? false;
const listHidden = (leaders: StoppedLeader[]) => leaders.filter(({ isHidden }) => isHidden).map(({ sid }) => sid);
