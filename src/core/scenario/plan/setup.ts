/**
 * The steps that give the servers the states in a table. They run before the user's own steps.
 *
 *   The table has   The setup
 *   a leader        crashes the servers that are down, and then starts those that are LOOKING
 *   no leader       starts the servers that are up, in the table's order if it has one
 *
 * With `--start 2` and the states "follower, down, leader", there is no setup: S2 is simply off until then.
 * With "down, down, leader", the leader has no quorum, so S1 and S2 crash first, and S2 then restarts.
 */

import { hasQuorumWithout } from "../model/description.ts";
import { createFirstStart, createStep, type WrittenStep } from "../model/written-step.ts";
import { restartsWithOthers } from "./crashes.ts";
import type { FirstStarts } from "./first-starts.ts";
import { startPodsInOrder } from "./pods.ts";
import { areAllCrashedBySteps, isCrashedBySteps } from "./repeated-crashes.ts";
import { type Scenario, withoutListedDown } from "./scenario.ts";
import { startInOrder } from "./start-order.ts";

export function planSetup(scenario: Scenario, firstStarts: FirstStarts): WrittenStep[] {
  if (scenario.leader !== null) return setUpUnderLeader(scenario, firstStarts);
  if (firstStarts.listsWhoRuns) return [];
  return startPodsInOrder(scenario) ?? startServersThatAreUp(scenario, firstStarts);
}

function setUpUnderLeader(scenario: Scenario, firstStarts: FirstStarts): WrittenStep[] {
  const steps: WrittenStep[] = [];
  const down = withoutListedDown(scenario.states.down, scenario);
  const crashing = down.filter((sid) => needsCrash(sid, scenario, firstStarts));
  if (crashing.length > 0) steps.push(createStep("fail", { fail: crashing }));

  const joining = withoutListedDown(scenario.states.joinLater ?? [], scenario);
  if (joining.length > 0 && !firstStarts.listsWhoRuns) steps.push(createFirstStart(joining));
  return steps;
}

/** A server that is marked as down crashes, unless the user's steps already take it down. */
function needsCrash(sid: number, scenario: Scenario, firstStarts: FirstStarts): boolean {
  if (isCrashedBySteps(sid, scenario)) return false;
  // `--start 2` keeps S2 off until then, which is usually enough.
  if (firstStarts.servers.includes(sid)) return mustCrashBeforeStart(scenario, firstStarts);
  return true;
}

/** If so, the user's `start` will be a restart. */
function mustCrashBeforeStart(scenario: Scenario, firstStarts: FirstStarts): boolean {
  if (firstStarts.listsWhoRuns) return false;
  // A leader without a quorum notices that only through a crash. Otherwise it would sit out the election.
  const leaderLacksQuorum = !hasQuorumWithout(scenario.states.down, scenario.voters);
  return leaderLacksQuorum || restartsWithOthers(scenario, firstStarts.servers);
}

function startServersThatAreUp(scenario: Scenario, firstStarts: FirstStarts): WrittenStep[] {
  const { sids, states, startOrder } = scenario;
  const { up = sids } = states;
  const down = sids.filter((sid) => !up.includes(sid));
  // All servers start if none is marked as down, or if the user's steps then crash those that are.
  const startsAll = !states.up || areAllCrashedBySteps(down, scenario);
  // By default they start together, which needs no step.
  if (startsAll && !startOrder) return [];

  const starting = withoutListedDown(startsAll ? sids : up, scenario);
  if (starting.length > 0) return startOrder ? startInOrder(starting, startOrder) : [createFirstStart(starting)];
  // Every server is down. Unless the user's steps can start some, an empty `start` lets validation report that.
  const hasStepsInFile = scenario.steps[0]?.indexInFile !== undefined;
  return hasStepsInFile || firstStarts.servers.length > 0 ? [] : [createFirstStart([])];
}
