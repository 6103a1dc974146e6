import { groupBy } from "../lists.ts";
import type { StateEvent, StateReason } from "../trace/format/events.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../trace/trace-view.ts";

/** Servers that choose a leader and then give up on it, again and again. */
export interface AbandonedChoice {
  readonly sids: readonly number[];
  /** Undefined if the trace does not show it. */
  readonly leader: number | undefined;
  readonly reason: StateReason;
  /** True if the leader cannot reach a quorum. */
  readonly isCutOff: boolean;
}

/** What happens every `ms` in a step that never ends. */
export interface Repetition {
  readonly ms: number;
  readonly choices: readonly AbandonedChoice[];
  /** Set if no election repeats, but only the resending of votes: the servers that stay LOOKING. */
  readonly undecided?: readonly number[];
}

export function findRepetition(segment: ZooKeeperSegment, view: ZooKeeperView): Repetition | undefined {
  const settled = segment.settled?.event;
  if (settled?.repeats === undefined) return undefined;
  const { t, repeats: ms } = settled;
  const choices = findAbandonedChoices(segment, t - ms, view);
  const looking = findLookingServers(segment.to, view);
  if (choices.length > 0 || looking.length === 0) return { ms, choices };
  return { ms, choices, undecided: looking };
}

/** Leaves out paused servers. */
export function findLookingServers(moment: number, view: ZooKeeperView): number[] {
  const servers = [...view.servers.at(moment)];
  return servers.filter(([, { state, presence }]) => state === "LOOKING" && presence === "up").map(([sid]) => sid);
}

export function abandonsLeaderAfter({ from, to, t }: StateEvent, afterMs: number): boolean {
  return to === "LOOKING" && from !== "DOWN" && t > afterMs;
}

function findAbandonedChoices(
  { events, to }: ZooKeeperSegment,
  afterMs: number,
  view: ZooKeeperView,
): AbandonedChoice[] {
  const choices = events.flatMap((event, index): AbandonedChoice[] => {
    if (event.type !== "state" || !abandonsLeaderAfter(event, afterMs)) return [];
    const { sid, reason } = event;
    const choice = events.slice(0, index).findLast((earlier) => earlier.type === "decide" && earlier.sid === sid);
    const leader = choice?.type === "decide" ? choice.leader : undefined;
    const isCutOff = leader !== undefined && view.servers.of(leader, to)?.isCutOff === true;
    return [{ sids: [sid], leader, reason, isCutOff }];
  });
  const alike = groupBy(choices, ({ leader, reason, sids }) => `${leader} ${reason} ${leader === sids[0]}`);
  return alike.map((same) => ({ ...same[0], sids: [...new Set(same.flatMap(({ sids }) => sids))] }));
}
