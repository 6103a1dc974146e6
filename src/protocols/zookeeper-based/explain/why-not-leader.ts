import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { viewOf, type WholeTrace } from "../../../trace/view/indexed-trace.ts";
import type { ServerGroupFact } from "../../api/presenter-interface.ts";
import { type Absence, absenceOf } from "./why-server-is-absent.ts";

/**
 * Explains why each losing server is not the leader at the end. Servers with the same reason are grouped.
 *
 * @param whyNot gives the reason for a server that is running and can reach ZooKeeper
 * @param whyAbsent gives the reason for a server that is not running or is cut off
 */
export function explainNonLeaders<E extends AnyEvent>(
  trace: WholeTrace<E>,
  whyNot: (sid: number) => string,
  whyAbsent: (standing: Absence) => string,
): ServerGroupFact[] {
  const view = viewOf(trace);
  const end = trace.events.length;
  const leaders = new Set(view.leadersAt(end).map(({ sid }) => sid));
  const reasons = trace.header.cluster.servers.flatMap(({ sid }) => {
    if (leaders.has(sid)) return [];
    const standing = absenceOf(view, sid, end);
    return [{ sid, text: standing ? whyAbsent(standing) : whyNot(sid) }];
  });
  return groupBy(reasons, ({ text }) => text).map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
}
