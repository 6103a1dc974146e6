import { groupBy, maxOf, minOf, sidsOf, sortUnique } from "../lists.ts";
import type { Span } from "../messages/format-numbers.ts";
import type { StateTransitions } from "../messages/vote-tables.en.ts";
import { groupByState } from "../render/servers-by-state.ts";
import type { Section } from "../rounds/round-log.ts";
import { observersOf } from "../timeline/history.ts";
import type { ServerState, TraceCluster } from "../trace/format/events.ts";

/** Leaders come first. If there are several, followers are also grouped by leader. */
export function describeDecidedRoles(
  decisions: readonly { readonly sid: number; readonly leader: number }[],
  observers: ReadonlySet<number>,
): StateTransitions {
  const stateOf = ({ sid, leader }: { sid: number; leader: number }): ServerState => {
    if (sid === leader) return "LEADING";
    return observers.has(sid) ? "OBSERVING" : "FOLLOWING";
  };
  const several = new Set(decisions.map(({ leader }) => leader)).size > 1;
  return groupByState(new Map(decisions.map((decision) => [decision.sid, stateOf(decision)]))).flatMap(
    ({ state, sids }) => {
      if (state === "LEADING" || !several) return [{ state, sids }];
      const those = decisions.filter(({ sid }) => sids.includes(sid));
      return groupBy(those, ({ leader }) => String(leader)).map((group) => {
        return { state, sids: sidsOf(group), leader: group[0].leader };
      });
    },
  );
}

export function spanOf(numbers: readonly number[]): Span {
  return [minOf(numbers), maxOf(numbers)];
}

export function electionEpochsOf({ looking, stillLooking }: Section): number[] {
  const still = stillLooking.filter(({ sid }) => !looking.some((event) => event.sid === sid));
  return sortUnique([...looking, ...still].map(({ electionEpoch }) => electionEpoch));
}

/** Observers log writes too, but do not count towards a quorum. */
export function votersAmong(cluster: TraceCluster, sids: readonly number[]): number[] {
  const observers = observersOf(cluster);
  return sids.filter((sid) => !observers.has(sid));
}
