/** Why the others do not lead, in a short explanation. */

import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { viewOf, type WholeTrace } from "../../../trace/view/trace-view.ts";
import type { ServerGroupFact } from "../../api/presenter.ts";
import { type Absence, absenceOf } from "./absence.ts";

/**
 * Those that do not lead at the end.
 *
 * @param whyNot of one that runs and reaches ZooKeeper
 * @param away of one that does not
 */
export function explainNonLeaders<E extends AnyEvent>(
  trace: WholeTrace<E>,
  whyNot: (sid: number) => string,
  away: (standing: Absence) => string,
): ServerGroupFact[] {
  const view = viewOf(trace);
  const end = trace.events.length;
  const leaders = new Set(view.leadersAt(end).map(({ sid }) => sid));
  const reasons = trace.header.cluster.servers.flatMap(({ sid }) => {
    if (leaders.has(sid)) return [];
    const standing = absenceOf(view, sid, end);
    return [{ sid, text: standing ? away(standing) : whyNot(sid) }];
  });
  return groupBy(reasons, ({ text }) => text).map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
}
