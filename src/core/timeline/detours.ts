/** What the election table and the short explanation leave to `--full` and `--messages`. */
import { isQuorum, supportOf } from "../trace/cluster/quorum.ts";
import type { DecideEvent, StateEvent, TraceEvent } from "../trace/format/events.ts";
import type { Leadership, Occurrence } from "../trace/leaderships.ts";
import { TraceView, type ZooKeeperSegment, type ZooKeeperView } from "../trace/trace-view.ts";
import { type Timeline, timelineOf } from "./timeline.ts";

/** The events of `sid` with an index from `from` to `to`, inclusive. */
interface Detour {
  readonly sid: number;
  readonly from: number;
  readonly to: number;
}

/** On its way to a sitting leader, `sid` first tried to follow `tried`, which did not lead. The join took `ms` in all. */
export interface WrongTurn {
  readonly sid: number;
  readonly tried: readonly number[];
  readonly ms: number;
}

/** For a decision in the result of `withoutDetours`. */
export function wrongTurnBefore(decision: DecideEvent & { readonly wrongTurn?: WrongTurn }): WrongTurn | undefined {
  return decision.wrongTurn;
}

/**
 * Returns the trace without two detours that change no result. Events keep their line numbers.
 * - A server that joins a sitting leader may first adopt old votes, which were queued for it while it was away. They
 *   can even make it try another server first.
 * - An observer may first try its dead leader, because the voters still name it while they notice the failure.
 */
export function withoutDetours(view: ZooKeeperView): ZooKeeperView {
  const { header, events, result } = view.trace;
  // From the step in which `check` chose the delays, an old vote can be the point of the counterexample.
  const end = header.check ? (view.steps[header.check.step - 1]?.from ?? 0) : Number.POSITIVE_INFINITY;
  const timeline = timelineOf(view);
  const shown: (TraceEvent | undefined)[] = [...events];
  const hide = ({ sid, from, to }: Detour, isHidden: (event: TraceEvent) => boolean) => {
    for (const [at, event] of events.slice(from, to + 1).entries())
      if ("sid" in event && event.sid === sid && isHidden(event)) shown[from + at] = undefined;
  };
  for (const segment of view.segments.filter(({ from }) => from < end)) {
    const states = view.ofType("state", segment);
    for (const decision of view.ofType("decide", segment)) {
      const join = findJoin(decision, states, segment, timeline);
      if (!join) continue;
      hide(join, (event) => event.type === "vote" && event.by !== "initial");
      // The old votes alone can make a quorum for the sitting leader.
      if (decision.event.via === "quorum") shown[decision.index] = { ...decision.event, via: "joined" };
      const longJoin = extendJoin(join, decision, states, segment, timeline);
      if (!longJoin) continue;
      const { wrongTurn, firstVote } = longJoin;
      hide({ ...longJoin, from: longJoin.from + 1, to: decision.index - 1 }, (event) => event !== firstVote);
      const joined = { ...decision.event, via: "joined", wrongTurn } as const;
      shown[decision.index] = joined;
    }
    for (const detour of findVainObservations(states, segment, view))
      hide(detour, ({ type }) => type === "decide" || type === "state" || type === "phase");
  }
  if (shown.every((event, index) => event === events[index])) return view;
  const lines = shown.flatMap((event, index) => (event ? [view.lineOf(index)] : []));
  return new TraceView({ header, events: shown.filter((event) => event !== undefined), result }, lines);
}

const messageEvents: ReadonlySet<string> = new Set(["send", "receive", "tally", "timeout"]);

/**
 * The last trace line that a picture of the servers at `moment` shows. If only messages follow the last change, it ends
 * before the first omitted event among them, because the picture does not show that event's effect.
 */
export function findLastShownLine(view: ZooKeeperView, moment: number): number {
  let line = view.lineBefore(moment);
  for (let index = moment - 1; index >= 0; index--) {
    const event = view.trace.events[index];
    if (!event || !messageEvents.has(event.type)) break;
    const followsOmitted = view.lineOf(index) > view.lineBefore(index) + 1;
    if (followsOmitted) line = view.lineBefore(index);
  }
  return line;
}

/** Returns undefined unless the chosen leader serves with a quorum for as long as the server looks for it in this step. */
function findJoin(
  { event: { sid, leader }, index }: Occurrence<DecideEvent>,
  states: readonly Occurrence<StateEvent>[],
  segment: ZooKeeperSegment,
  timeline: Timeline,
): Detour | undefined {
  if (timeline.serverAt(leader, index).kind !== "leads") return undefined;
  const from = states.findLast((one) => one.event.sid === sid && one.index < index)?.index ?? segment.from;
  const join = { sid, from, to: index };
  return keepsQuorum(leader, join, states, timeline) ? join : undefined;
}

/** Extends a join back over the server's failed attempts to follow others. Undefined if there were none. */
function extendJoin(
  { sid, to }: Detour,
  { event: { leader, t } }: Occurrence<DecideEvent>,
  states: readonly Occurrence<StateEvent>[],
  segment: ZooKeeperSegment,
  timeline: Timeline,
): (Detour & { readonly wrongTurn: WrongTurn; readonly firstVote: TraceEvent | undefined }) | undefined {
  // In a step that repeats forever, the attempts are what repeats.
  if (!segment.settled || segment.settled.event.repeats !== undefined) return undefined;
  const { view } = timeline;
  const own = states.filter(({ event, index }) => event.sid === sid && index < to);
  const start = own[0]?.event.to === "LOOKING" ? own[0] : undefined;
  const join = { sid, from: start?.index ?? segment.from, to };
  const attempts = own.slice(start ? 1 : 0);
  const isVain = ({ event }: Occurrence<StateEvent>) =>
    event.to === "FOLLOWING" || event.reason === "leader-unreachable";
  if (attempts.length === 0 || !attempts.every(isVain)) return undefined;
  const choices = view.ofType("decide", join).filter(({ event }) => event.sid === sid);
  const tried = [...new Set(choices.map(({ event }) => event.leader))];
  const leadsMeanwhile = ({ sid: other, began, ended }: Leadership) =>
    tried.includes(other) && (began?.index ?? 0) < to && (ended?.index ?? to) > join.from;
  if (view.leaderships.some(leadsMeanwhile) || !keepsQuorum(leader, join, states, timeline)) return undefined;
  const firstVote = start && view.ofType("vote", join).find(({ event }) => event.sid === sid)?.event;
  return { ...join, firstVote, wrongTurn: { sid, tried, ms: t - (start?.event.t ?? segment.start) } };
}

function keepsQuorum(
  leader: number,
  { from, to }: Detour,
  states: readonly Occurrence<StateEvent>[],
  timeline: Timeline,
): boolean {
  // Only the end of a role can cost the quorum. A large election has too many other changes to count at each.
  const departures = states.filter(
    ({ event, index }) => index >= from && index < to && event.from !== "LOOKING" && event.from !== "DOWN",
  );
  const moments = [from, ...departures.map(({ index }) => index + 1)];
  return moments.every((moment) => leadsQuorum(leader, moment, timeline));
}

export function leadsQuorum(leader: number, moment: number, timeline: Timeline): boolean {
  if (timeline.serverAt(leader, moment).kind !== "leads") return false;
  const { view } = timeline;
  const reaches = view.servers.of(leader, moment)?.reaches;
  const followers = timeline.followersAt(leader, moment).filter((sid) => reaches?.includes(sid) ?? true);
  return isQuorum(supportOf(view.clusterAt(moment), [leader, ...followers]));
}

function findVainObservations(
  states: readonly Occurrence<StateEvent>[],
  segment: ZooKeeperSegment,
  view: ZooKeeperView,
): Detour[] {
  // In a step that repeats forever, the attempts are what repeats.
  if (segment.settled?.event.repeats !== undefined) return [];
  return states.flatMap(({ event: { sid, from, reason }, index }) => {
    if (from !== "OBSERVING" || reason !== "leader-unreachable") return [];
    const decision = view
      .ofType("decide", { from: segment.from, to: index })
      .findLast(({ event }) => event.sid === sid);
    return decision ? [{ sid, from: decision.index, to: index }] : [];
  });
}
