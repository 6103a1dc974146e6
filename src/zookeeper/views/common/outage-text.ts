import type { SyncTimeout } from "../../../locales/shared/outages.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { TraceEvent } from "../../../trace/format/events.ts";
import { type Outage, OutageTracker } from "../../../trace/trackers/outages.ts";
import { findSilentServers } from "../../../trace/trackers/silent-servers.ts";
import { oncePerTrace, viewOf, type WholeTrace } from "../../../trace/view/trace-view.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";

/** The times without service in a trace of ZooKeeper's own protocol. */
export interface OutageSummary {
  /** Those that are over, in their order. */
  readonly outages: readonly Outage[];
  /** Whether nobody serves at the end, though somebody did, and nobody is about to. */
  readonly isLost: boolean;
}

/** How long nobody could write, made once for each trace. */
export const summarizeOutages = oncePerTrace((trace: WholeTrace<TraceEvent>): OutageSummary => {
  const { header, events, result } = trace;
  const states = new Map([...viewOf(trace).servers.at(0)].map(([sid, { state }]) => [sid, state]));
  const tracker = new OutageTracker(header.cluster, states);
  const silences = findSilentServers(header, events, states, result?.t);
  events.forEach((event, index) => {
    tracker.add(event);
    for (const { sid } of silences.get(index) ?? []) tracker.silence(sid);
  });
  tracker.finish();
  // Of a trace that is cut short nobody knows how it went on; nor when a leader serves whose own log is not there.
  return { outages: tracker.outages, isLost: tracker.isLost && result?.leader === null };
});

/** What it took to notice a leader that fell silent; undefined where it did not, and of real servers, which may be set otherwise. */
export function findDetectionTimeout(
  { reason }: Outage,
  { trace: { header } }: ZooKeeperView,
): SyncTimeout | undefined {
  return reason === "leader-silent" && header.source === "simulation"
    ? detectionTimeoutOf(header.cluster["timing"])
    : undefined;
}

/** How long followers wait for a silent leader: syncLimit ticks. */
export function detectionTimeoutOf(timing: unknown): SyncTimeout {
  const { syncLimit, tickTime } = { ...defaultTiming, ...(timing as Partial<SyncTimeout> | undefined) };
  return { syncLimit, tickTime };
}
