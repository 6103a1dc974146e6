/** Finds the events that keep repeating in a scenario step that never becomes stable. */

import type { StateReason } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/view/typed-zookeeper-trace.ts";
import type { Election } from "./find-elections.ts";

/** A group of servers that keep choosing a leader and then abandoning it, in an election that repeats forever. */
export interface AbandonedChoice {
  readonly sids: readonly number[];
  /** The leader that the servers chose and then gave up on. Undefined if the trace does not show it. */
  readonly leader: number | undefined;
  readonly reason: StateReason;
  /** True if the chosen leader can reach too few servers for a quorum. */
  readonly isCutOff: boolean;
}

export interface Repetition {
  /** The length of one cycle of the endlessly repeating events, in ms. */
  readonly ms: number;
  readonly choices: readonly AbandonedChoice[];
}

/**
 * Describes the cycle of events in a scenario step that repeats forever. Returns undefined for a normal step, which
 * ends.
 */
export function findRepetition(segment: ZooKeeperSegment, view: ZooKeeperView): Repetition | undefined {
  const settled = segment.settled?.event;
  if (settled?.repeats === undefined) return undefined;
  const { t, repeats: ms } = settled;
  const { events } = segment;
  const choices = events.flatMap((event, at): AbandonedChoice[] => {
    if (event.type !== "state" || event.to !== "LOOKING" || event.from === "DOWN" || event.t <= t - ms) return [];
    const { sid, reason } = event;
    const choice = events.slice(0, at).findLast((one) => one.type === "decide" && one.sid === sid);
    const leader = choice?.type === "decide" ? choice.leader : undefined;
    const isCutOff = leader !== undefined && view.servers.of(leader, segment.to)?.isCutOff === true;
    return [{ sids: [sid], leader, reason, isCutOff }];
  });
  const alike = groupBy(choices, ({ leader, reason, sids }) => `${leader} ${reason} ${leader === sids[0]}`);
  return { ms, choices: alike.map((same) => ({ ...same[0], sids: [...new Set(same.flatMap(({ sids }) => sids))] })) };
}

/** Drops the elections that repeat an earlier one, and a last election that has only just begun. */
export function dropRepeatedElections(elections: readonly Election[]): Election[] {
  const known = new Set<string>();
  return elections.filter(({ looking, decisions }, at) => {
    if (at === elections.length - 1 && decisions.length === 0) return false;
    const key = `${[...looking.keys()].sort()} ${decisions.map(({ sid, leader }) => `${sid}>${leader}`).sort()}`;
    return !known.has(key) && known.add(key);
  });
}
