import type { ElectionTableCell } from "../../../../render/election-table/table.ts";
import type { ServerState } from "../../../../trace/format/events.ts";
import type { AnyEvent } from "../../../../trace/format/protocol-events.ts";
import type { TraceView } from "../../../../trace/trace-view.ts";
import type { ZnodeElectionTableMessages } from "../../election-table.en.ts";
import { absenceOf } from "../../explain/why-participant-missed-election.ts";

/** Returns undefined for the default cell. */
export function runningCell<E extends AnyEvent>(
  view: TraceView<E>,
  { sid, state, index }: { readonly sid: number; readonly state: ServerState; readonly index: number },
  roleCells: { readonly leads: string; readonly follows: ElectionTableCell },
  words: ZnodeElectionTableMessages,
): ElectionTableCell | undefined {
  if (state === "LEADING") return { text: roleCells.leads, tone: "leads" };
  if (absenceOf(view, sid, index) === "cut-off") return { text: words.cutOff, tone: "gone" };
  if (state === "FOLLOWING") return roleCells.follows;
  return state === "LOOKING" ? { text: words.waits } : undefined;
}
