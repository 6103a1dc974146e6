import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { groupBy } from "../../lists.ts";
import type { StartOrder } from "../model/initial-states.ts";
import { createFirstStart, type WrittenStep } from "../model/written-step.ts";

/**
 * Starts `sids` as a table's column of start order says. Servers with the same place start together.
 * An unclear column is refused only here, because a leader or `--start` makes it unnecessary.
 */
export function startInOrder(sids: readonly number[], order: StartOrder): WrittenStep[] {
  const { heading, location, isVague, places } = order;
  if (isVague) throw new InputError([{ ...location, fault: ["maybeStartOrder", quote(heading), heading] }]);
  const unplaced = sids.find((sid) => !places.has(sid));
  if (unplaced !== undefined)
    throw new InputError([{ ...location, fault: ["noStartPlace", quote(heading), unplaced] }]);

  const placeOf = (sid: number) => places.get(sid) ?? 0;
  const inOrder = sids.toSorted((a, b) => placeOf(a) - placeOf(b));
  return groupBy(inOrder, (sid) => String(placeOf(sid))).map(createFirstStart);
}
