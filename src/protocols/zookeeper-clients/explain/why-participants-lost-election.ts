import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import { groupBy } from "../../../trace/lists.ts";
import { viewOf, type WholeTrace } from "../../../trace/trace-view.ts";
import type { ServerGroupFact } from "../../presenter.ts";
import { type Absence, absenceOf } from "./why-participant-missed-election.ts";

/** Groups the other servers by why they lost. `whyNot` is for those that were able to take part. */
export function explainNonLeaders<E extends AnyEvent>(
  trace: WholeTrace<E>,
  whyNot: (sid: number) => string,
  whyAbsent: (absence: Absence) => string,
): ServerGroupFact[] {
  const view = viewOf(trace);
  const end = trace.events.length;
  const leaders = new Set(view.leadersAt(end).map(({ sid }) => sid));
  const reasons = trace.header.cluster.servers.flatMap(({ sid }) => {
    if (leaders.has(sid)) return [];
    const absence = absenceOf(view, sid, end);
    return [{ sid, text: absence ? whyAbsent(absence) : whyNot(sid) }];
  });
  return groupBy(reasons, ({ text }) => text).map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
}
