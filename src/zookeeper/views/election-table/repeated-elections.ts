import type { StateReason } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/lists.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";
import type { Election } from "./find-elections.ts";

/** Servers that choose a leader and then give up on it, again and again. */
export interface AbandonedChoice {
  readonly sids: readonly number[];
  /** Undefined if the trace does not show it. */
  readonly leader: number | undefined;
  readonly reason: StateReason;
  /** True if the leader cannot reach a quorum. */
  readonly isCutOff: boolean;
}

export interface Repetition {
  readonly ms: number;
  readonly choices: readonly AbandonedChoice[];
}

/** Finds a livelock: servers keep choosing a leader and giving up on it. */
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

/** Keeps only the first of several identical elections. Also drops the last election if no server has decided in it. */
export function dropRepeatedElections(elections: readonly Election[]): Election[] {
  const known = new Set<string>();
  return elections.filter(({ looking, decisions }, at) => {
    if (at === elections.length - 1 && decisions.length === 0) return false;
    const key = `${[...looking.keys()].sort()} ${decisions.map(({ sid, leader }) => `${sid}>${leader}`).sort()}`;
    return !known.has(key) && known.add(key);
  });
}
