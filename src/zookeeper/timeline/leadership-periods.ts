import type { DecideEvent, PhaseEvent, StateEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";

/** A period in which one server is LEADING. Pausing the server does not end it. */
export interface LeaderTerm {
  readonly sid: number;
  /** Undefined if the server was LEADING before the first event. */
  readonly began: Occurrence<StateEvent> | undefined;
  readonly decision: Occurrence<DecideEvent> | undefined;
  /** Undefined if the leader never served, or if the trace does not show it. */
  readonly serving: Occurrence<PhaseEvent> | undefined;
  /** Undefined if the server is still LEADING at the end. */
  readonly ended: Occurrence<StateEvent> | undefined;
}

type OpenTerm = { -readonly [Field in keyof LeaderTerm]: LeaderTerm[Field] };

export function findLeaderTerms(view: ZooKeeperView): LeaderTerm[] {
  const terms: OpenTerm[] = [];
  const open = new Map<number, OpenTerm>();
  const decisions = new Map<number, Occurrence<DecideEvent>>();
  const begin = (sid: number, began: Occurrence<StateEvent> | undefined) => {
    const term = { sid, began, decision: decisions.get(sid), serving: undefined, ended: undefined };
    terms.push(term);
    open.set(sid, term);
  };
  for (const [sid, { state }] of view.servers.at(0)) if (state === "LEADING") begin(sid, undefined);
  view.trace.events.forEach((event, index) => {
    if (event.type !== "state" && event.type !== "decide" && event.type !== "phase") return;
    const { sid } = event;
    const place = { index, line: view.lineOf(index) };
    const term = open.get(sid);
    if (event.type === "decide") {
      if (event.leader === sid) decisions.set(sid, { event, ...place });
    } else if (event.type === "phase") {
      if (term && event.phase === "broadcast") term.serving ??= { event, ...place };
    } else {
      if (term) term.ended = { event, ...place };
      open.delete(sid);
      if (event.to === "LEADING") begin(sid, { event, ...place });
      decisions.delete(sid);
    }
  });
  return terms;
}
