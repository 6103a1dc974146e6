import type { ServersByState } from "../messages/vote-tables.en.ts";
import type { ServerState } from "../trace/format/events.ts";

export function groupByState(states: ReadonlyMap<number, ServerState>): ServersByState {
  const order: readonly ServerState[] = ["LEADING", "FOLLOWING", "OBSERVING", "LOOKING", "DOWN"];
  const sidsIn = (state: ServerState) => [...states].filter(([, is]) => is === state).map(([sid]) => sid);
  return order
    .map((state) => ({ state, sids: sidsIn(state).sort((a, b) => a - b) }))
    .filter(({ sids }) => sids.length > 0);
}
