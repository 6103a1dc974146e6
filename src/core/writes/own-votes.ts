import type { TraceEvent, TraceServer, Vote } from "../trace/format/events.ts";
import { parseStep } from "../trace/parse-step.ts";
import { oncePerTrace, type ZooKeeperView } from "../trace/trace-view.ts";
import { ServerTimeline } from "../trace/trackers/server-status.ts";
import { isEpochStart } from "../zxid.ts";
import { HistoryTracker } from "./history-tracker.ts";

const ownVotesOf = oncePerTrace(trackOwnVotes);

/**
 * The vote that a server would cast for itself just before the event at index `moment`, even if it is down or an
 * observer. Only for simulations: real logs do not record each write.
 */
export function ownVoteAt(view: ZooKeeperView, sid: number, moment: number): Vote {
  return ownVotesOf(view).of(sid, moment) ?? { leader: sid, zxid: 0n, peerEpoch: 0 };
}

function trackOwnVotes({ trace: { header, events } }: ZooKeeperView): ServerTimeline<Vote> {
  const { servers } = header.cluster;
  const history = new HistoryTracker(header);
  const snapshots = new Snapshots(servers);
  const timeline = new ServerTimeline<Vote>(
    servers.map(({ sid, zxid, epoch }) => [sid, { leader: sid, zxid, peerEpoch: epoch }]),
  );
  events.forEach((event, index) => {
    const sids = findChangedServers(event);
    if (sids.length === 0) return;
    history.add(event);
    snapshots.add(event);
    for (const sid of sids) {
      const { lastZxid, currentEpoch } = history.positionOf(sid);
      const hasCrashed = event.type === "state" && event.to === "DOWN" && event.zxid === undefined;
      if (hasCrashed) history.reload(sid, snapshots.zxidAfterRestart(sid, lastZxid));
      timeline.change(sid, index, { leader: sid, zxid: history.positionOf(sid).lastZxid, peerEpoch: currentEpoch });
    }
  });
  return timeline;
}

/** The servers whose epoch or zxid the event can change. */
function findChangedServers(event: TraceEvent): readonly number[] {
  switch (event.type) {
    case "step":
      return parseStep(event.action).wipe ?? [];
    case "vote":
      return event.by === "initial" ? [event.sid] : [];
    case "state":
    case "epoch":
    case "phase":
    case "propose":
    case "logged":
      return [event.sid];
    default:
      return [];
  }
}

/** The zxid of each server's last snapshot on disk. */
class Snapshots {
  readonly #saved: Map<number, bigint>;
  /** For each learner that is synchronizing, the snapshot that it saves together with the new epoch. */
  readonly #pending = new Map<number, bigint>();

  constructor(servers: readonly TraceServer[]) {
    this.#saved = new Map(
      servers.map(({ sid, zxid, snapshot }) => [sid, snapshot ?? (isEpochStart(zxid) ? zxid : 0n)]),
    );
  }

  add(event: TraceEvent): void {
    if (event.type === "step") {
      for (const sid of parseStep(event.action).wipe ?? []) this.#saved.delete(sid);
    } else if (event.type === "phase") {
      const { sid, phase, detail } = event;
      const { leader, mode, zxid = 0n } = detail;
      if (phase === "discovery") this.#pending.delete(sid);
      // Leader.lead takes a snapshot before it sets its zxid to the start of the new epoch.
      if (phase === "discovery" && sid === leader) this.#saved.set(sid, zxid);
      if (mode === "SNAP") this.#pending.set(sid, zxid);
      // A TRUNC does not delete an older snapshot with a higher zxid.
      if (mode === "TRUNC" && zxid > (this.#saved.get(sid) ?? 0n)) this.#pending.set(sid, zxid);
    } else if (event.type === "epoch" && event.file === "currentEpoch") {
      const pending = this.#pending.get(event.sid);
      if (pending !== undefined) this.#saved.set(event.sid, pending);
    }
  }

  /** A zxid such as 1:0 is in no log, so it survives a crash only in a snapshot (ZKDatabase.loadDataBase). */
  zxidAfterRestart(sid: number, inMemory: bigint): bigint {
    const snapshot = this.#saved.get(sid) ?? 0n;
    return isEpochStart(inMemory) || snapshot > inMemory ? snapshot : inMemory;
  }
}
