/**
 * An independent reader of a trace, for checking the program's output. It searches the raw events for every question
 * and imports only types from src/, so a mistake in the timeline or in a view cannot repeat itself here.
 *
 * Positions are line numbers, and the header is line 1. "At" a line means just after the event on that line.
 */
import type {
  Header,
  ResultEvent,
  ServerState,
  TraceEvent,
  TraceLine,
  Vote,
} from "../../../src/core/trace/format/events.ts";

type EventOf<T extends TraceEvent["type"]> = Extract<TraceEvent, { type: T }>;

/** An event with its line number. */
export type Numbered<T extends TraceEvent["type"] = TraceEvent["type"]> = EventOf<T> & { readonly line: number };

export class RawTrace {
  readonly lines: readonly TraceLine[];
  readonly header: Header;
  readonly result: ResultEvent;
  /** All events except notifications and timeouts. */
  readonly events: readonly Numbered[];
  /** The line number of the trace's result line. */
  readonly lastLine: number;
  readonly sids: readonly number[];
  readonly #byLine: ReadonlyMap<number, Numbered>;
  readonly #found = new Map<string, Numbered[]>();

  constructor(lines: readonly TraceLine[]) {
    this.lines = lines;
    this.header = lines[0] as Header;
    this.result = lines.at(-1) as ResultEvent;
    this.lastLine = lines.length;
    this.sids = this.header.cluster.servers.map(({ sid }) => sid).sort((a, b) => a - b);
    const skipped = ["trace", "result", "send", "receive", "timeout"];
    this.events = lines.flatMap((one, at) =>
      skipped.includes(one.type) ? [] : [{ ...one, line: at + 1 } as Numbered],
    );
    this.#byLine = new Map(this.events.map((event) => [event.line, event]));
  }

  get isLog(): boolean {
    return this.header.source === "log";
  }

  /** Returns the events of one type, of one server if `sid` is given. */
  all<T extends TraceEvent["type"]>(type: T, sid?: number): readonly Numbered<T>[] {
    const isWanted = (event: Numbered) =>
      event.type === type && (sid === undefined || ("sid" in event && event.sid === sid));
    const key = `${type} ${sid}`;
    if (!this.#found.has(key)) this.#found.set(key, this.events.filter(isWanted));
    return this.#found.get(key) as unknown as Numbered<T>[];
  }

  /** Returns the events of one type on these lines. */
  on<T extends TraceEvent["type"]>(type: T, lines: readonly number[]): Numbered<T>[] {
    const found = lines.flatMap((line) => this.#byLine.get(line) ?? []);
    return found.filter((event) => event.type === type) as unknown as Numbered<T>[];
  }

  /** Returns a server's last event of one type, up to and including a line. */
  last<T extends TraceEvent["type"]>(type: T, sid: number, line: number): Numbered<T> | undefined {
    return this.all(type, sid).findLast((event) => event.line <= line);
  }

  /** Returns the time of the last event up to a line, in ms. */
  timeAt(line: number): number {
    return line >= this.lastLine ? this.result.t : (this.events.findLast((event) => event.line <= line)?.t ?? 0);
  }

  /** Returns a server's state. It is "unknown" until a log first shows a server that did not visibly start. */
  stateAt(sid: number, line: number): ServerState | "unknown" {
    const changed = this.last("state", sid, line);
    if (changed) return changed.to;
    const [first] = this.all("state", sid);
    const server = this.header.cluster.servers.find((one) => one.sid === sid);
    if (this.isLog) {
      if (!first) return server?.inferred?.includes("state") ? "unknown" : (server?.state ?? "unknown");
      return first.from === "DOWN" && first.reason !== "start" && first.reason !== "restart" ? "unknown" : first.from;
    }
    return first?.from ?? this.result.servers.find((one) => one.sid === sid)?.state ?? "DOWN";
  }

  /**
   * In logs, a server that is next only heard of may have started already, and a replaced leader may have stopped. A role
   * that the server's own log does not cover may have ended with any sign of an election.
   */
  mayHaveChangedUnseen(sid: number, line: number): boolean {
    if (!this.isLog) return false;
    const next = this.all("state", sid).find((one) => one.line > line);
    // A server that is found stopped within the next second may have stopped already.
    if (next?.bound === "latest" && next.t - this.timeAt(line) <= 1000) return true;
    const state = this.stateAt(sid, line);
    if (state === "DOWN") return next?.reason === "heard";
    if (state === "LOOKING") return false;
    const last = this.last("state", sid, line);
    const others = this.all("state").filter((one) => (last?.line ?? 0) < one.line && one.line <= line);
    if (state === "LEADING") {
      const { leader = sid } = this.header.cluster;
      if (!last && leader !== sid) return true;
      const isReplaced = others.some(({ to }) => to === "LEADING");
      if (isReplaced && ["heard", "crash", undefined].includes(next?.reason)) return true;
    }
    const isDoubtfulAtEnd = !next && this.result.servers.some((one) => one.sid === sid && one.inferred);
    if (isDoubtfulAtEnd && state === "LEADING") return others.length > 0;
    const signs = others.filter(({ from, to }) => from === "LEADING" || to === "LEADING" || to === "LOOKING");
    if (!next && signs.some(({ from, inferred }) => from === "LEADING" && inferred)) return true;
    const isUncovered = last?.inferred || isDoubtfulAtEnd || (!last && (next?.inferred || next?.reason === "heard"));
    return Boolean(isUncovered) && signs.length > 0;
  }

  isPausedAt(sid: number, line: number): boolean {
    const names = (list: unknown) => Array.isArray(list) && list.includes(sid);
    const last = this.events.findLast((event) => {
      if (event.line > line) return false;
      if (event.type === "state") return event.sid === sid && event.to === "DOWN";
      return event.type === "step" && (names(event.action["pause"]) || names(event.action["resume"]));
    });
    return last?.type === "step" && names(last.action["pause"]);
  }

  /** Returns the vote that a server cast last, unless it has become LOOKING or DOWN since. */
  voteAt(sid: number, line: number): Vote | undefined {
    const cast = this.last("vote", sid, line);
    return cast && cast.line > this.#resetLine(sid, line) ? cast.vote : undefined;
  }

  /** Returns the leader that a server follows, observes or is. Undefined if it has none, or the trace does not show it. */
  leaderOf(sid: number, line: number): number | undefined {
    const state = this.stateAt(sid, line);
    if (state === "LEADING") return sid;
    if (state !== "FOLLOWING" && state !== "OBSERVING") return undefined;
    const since = this.#resetLine(sid, line);
    const [decided, phase] = [this.last("decide", sid, line), this.last("phase", sid, line)];
    if (phase && phase.line > Math.max(since, decided?.line ?? 0)) return phase.detail.leader;
    if (decided && decided.line > since) return decided.leader;
    return this.last("state", sid, line) ? undefined : (this.header.cluster.leader ?? undefined);
  }

  /** Returns whether a LEADING server has entered its broadcast phase, or was already LEADING when the trace first shows it. */
  hasServed(sid: number, line: number): boolean {
    if (this.stateAt(sid, line) !== "LEADING") return false;
    const began = this.last("state", sid, line);
    if (!began || began.reason === "heard") return true;
    // A follower that takes over without an election is already in its broadcast phase.
    const since = began.reason === "reconfigured" ? this.#resetLine(sid, line) : began.line;
    return this.all("phase", sid).some((one) => one.phase === "broadcast" && one.line > since && one.line <= line);
  }

  /** Returns the servers that are LEADING and not paused. */
  leadingAt(line: number): number[] {
    return this.sids.filter((sid) => this.stateAt(sid, line) === "LEADING" && !this.isPausedAt(sid, line));
  }

  /** Returns every stretch of 1 ms or longer in which the same two or more servers are LEADING and not paused. */
  overlaps(): { readonly sids: readonly number[]; readonly from: number; readonly to: number; readonly ms: number }[] {
    const changes = this.events.filter(({ type }) => type === "state" || type === "step").map(({ line }) => line);
    const starts = [1, ...changes]
      .map((line) => ({ line, sids: this.leadingAt(line) }))
      .filter(({ sids }, at, all) => String(sids) !== String(all[at - 1]?.sids));
    return starts.flatMap(({ line, sids }, at) => {
      const to = starts[at + 1]?.line ?? this.lastLine;
      const ms = this.timeAt(to) - this.timeAt(line);
      return sids.length > 1 && (ms > 0 || to === this.lastLine) ? [{ sids, from: line, to, ms }] : [];
    });
  }

  /** Returns the servers whose votes count. */
  votersAt(line: number): readonly number[] {
    const changed = this.all("members").findLast((event) => event.line <= line);
    const voters = this.header.cluster.servers.filter(({ role, weight }) => role === "participant" && weight !== 0);
    return changed?.voters ?? voters.map(({ sid }) => sid);
  }

  isObserver(sid: number): boolean {
    return this.header.cluster.servers.some((one) => one.sid === sid && one.role === "observer");
  }

  /** Counts votes or, if the voters have groups, the groups in which `sids` have most of the weight. */
  count(sids: readonly number[], line: number): { readonly have: number; readonly of: number } {
    const voters = this.votersAt(line);
    const grouped = this.header.cluster.servers.filter(({ sid, group }) => group !== undefined && voters.includes(sid));
    if (grouped.length === 0) return { have: voters.filter((sid) => sids.includes(sid)).length, of: voters.length };
    const margins = new Map<unknown, number>();
    for (const { sid, group, weight = 1 } of grouped)
      margins.set(group, (margins.get(group) ?? 0) + (sids.includes(sid) ? weight : -weight));
    return { have: [...margins.values()].filter((margin) => margin > 0).length, of: margins.size };
  }

  /** Like `count`, but with only one group it adds up the weights. */
  countShown(sids: readonly number[], line: number): { readonly have: number; readonly of: number } {
    const voters = this.votersAt(line);
    const grouped = this.header.cluster.servers.filter(({ sid, group }) => group !== undefined && voters.includes(sid));
    if (new Set(grouped.map(({ group }) => group)).size !== 1) return this.count(sids, line);
    const weigh = (some: typeof grouped) => some.reduce((sum, { weight = 1 }) => sum + weight, 0);
    return { have: weigh(grouped.filter(({ sid }) => sids.includes(sid))), of: weigh(grouped) };
  }

  isQuorum(sids: readonly number[], line: number): boolean {
    const { have, of } = this.count(sids, line);
    return have * 2 > of;
  }

  /** Returns the number of the scenario step, or 0 before the first. */
  stepAt(line: number): number {
    return this.all("step").filter((step) => step.line <= line).length;
  }

  #resetLine(sid: number, line: number): number {
    const resets = this.all("state", sid).filter(({ to }) => to === "LOOKING" || to === "DOWN");
    return resets.findLast((event) => event.line <= line)?.line ?? 0;
  }
}

export function isSameVote(a: Vote | undefined, b: Vote | undefined): boolean {
  return a?.leader === b?.leader && a?.zxid === b?.zxid && a?.peerEpoch === b?.peerEpoch;
}

/** Returns the field by which vote `a` beats vote `b`, or undefined if it does not beat it. */
export function winningField(a: Vote, b: Vote): "peerEpoch" | "zxid" | "sid" | undefined {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch ? "peerEpoch" : undefined;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid ? "zxid" : undefined;
  return (a.leader ?? -1) > (b.leader ?? -1) ? "sid" : undefined;
}
