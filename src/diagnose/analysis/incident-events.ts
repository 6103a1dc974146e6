import { isOutState, isSilenceState, type ServerStates, timestampOf } from "../../logs/timeline/server-states.ts";
import type { TimeSpan } from "../../logs/timeline/state-context.ts";
import type { StateChange } from "../../logs/timeline/state-recorder.ts";
import { groupBy, sortUnique } from "../../trace/lists.ts";
import { type Facts, graceMs } from "../facts/facts.ts";
import type { IncidentEvent } from "../model/incident.ts";

export interface Step {
  readonly kind: IncidentEvent["kind"];
  readonly change: StateChange;
  readonly sids: readonly number[];
}

/** Servers log the same event within this many ms of each other. */
const togetherMs = 1000;

/** In time order. It includes an earlier stop or silence that lasts into the span. */
export function listSteps(span: TimeSpan, sids: readonly number[], facts: Facts): Step[] {
  const { states } = facts;
  const changes = sids.flatMap((sid) => {
    const before = states.changeAt(sid, span.from - 1);
    const within = states.changesWithin(sid, span);
    return before && isOutState(before.state) ? [before, ...within] : within;
  });
  const steps = changes.flatMap((change) => {
    const before = states.changeBefore(change);
    const kind = kindOf(change, before);
    const isLeader = (kind === "serving" ? change : before)?.isLeader ?? false;
    return kind ? [{ kind, change: { ...change, isLeader }, sids: [change.sid] }] : [];
  });
  const all = [...steps, ...findSyncTimeouts(span, sids, states), ...findStall(span, sids, facts)];
  // Followers can begin to look a moment before a peer logs the stop of their leader.
  const orderMs = ({ kind, change }: Step) => (kind === "stalled" ? change.ms + togetherMs : change.ms);
  return all.sort((a, b) => orderMs(a) - orderMs(b));
}

function kindOf({ state, bound }: StateChange, before: StateChange | undefined): Step["kind"] | undefined {
  switch (state) {
    case "down":
      if (bound === undefined) return "stopped";
      return bound === "earliest" ? "last-line" : "found-down";
    case "starting":
      return "started";
    case "looking":
      if (before?.state === "silent") return "resumed";
      return before?.state === "serving" ? "left" : undefined;
    case "silent":
    case "cut-off":
    case "serving":
      return state;
    default:
      return undefined;
  }
}

function findSyncTimeouts({ from, to }: TimeSpan, sids: readonly number[], states: ServerStates): Step[] {
  return states.timeouts.flatMap(({ follower: sid, evidence }): Step[] => {
    const { ms } = evidence;
    if (sid === undefined || ms < from || ms > to || !sids.includes(sid)) return [];
    if (states.wasSynchronizingAt(sid, ms) !== true) return [];
    return [{ kind: "sync-timeout", change: { sid, state: "synchronizing", ms, evidence }, sids: [sid] }];
  });
}

/** Finds the first time at which a quorum looked for a leader in vain. */
function findStall(span: TimeSpan, logged: readonly number[], { states, members }: Facts): Step[] {
  const voters = members.participants.filter((sid) => logged.includes(sid));
  const changes = voters.flatMap((sid) => states.changesWithin(sid, span));
  for (const change of changes.filter(({ state }) => state === "looking").sort((a, b) => a.ms - b.ms)) {
    const laterMs = change.ms + graceMs;
    const sids = voters.filter((sid) => {
      const own = states.changeAt(sid, change.ms);
      return own?.state === "looking" && states.changeAt(sid, laterMs) === own;
    });
    const { have, need, guessed } = members.supportOf(sids);
    if (have >= need && !guessed && laterMs <= span.to) return [{ kind: "stalled", change, sids }];
  }
  return [];
}

/** A step that a server repeats is listed once. The same step of several servers at one time is one event. */
export function listEvents(steps: readonly Step[]): IncidentEvent[] {
  const events: (IncidentEvent & { readonly ms: number })[] = [];
  for (const repeats of groupBy(
    steps,
    ({ kind, sids, change }) => `${kind} ${sids} ${kind === "serving" && change.isLeader}`,
  )) {
    const [{ kind, change, sids }] = repeats;
    const { ms, isLeader = false, evidence } = change;
    const count = repeats.length;
    const last = events.at(-1);
    const isSame = last?.kind === kind && last.count === count && !last.isLeader && !isLeader;
    if (last && isSame && ms - last.ms < togetherMs)
      events[events.length - 1] = { ...last, sids: sortUnique([...last.sids, ...sids]) };
    else
      events.push({
        kind,
        sids,
        isLeader,
        at: timestampOf(change),
        ...(isSilenceState(change.state) && change.bound === "latest" && { beganEarlier: true }),
        count,
        file: evidence.file,
        line: evidence.line,
        ms,
      });
  }
  return events.map(({ ms: _, ...event }) => event);
}
