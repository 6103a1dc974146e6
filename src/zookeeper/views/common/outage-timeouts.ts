import type { SyncTimeout } from "../../../messages/outage-message-types.ts";
import type { Timing } from "../../../scenario/model/cluster.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { ZooKeeperView } from "../../../trace/query/zookeeper-trace-type.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";

/**
 * Returns the timeout settings that explain an outage caused by an unresponsive leader. They determine how long
 * followers wait before they give up on that leader.
 *
 * Returns undefined if the outage had another cause. Also returns undefined for real logs, whose settings are unknown.
 */
export function findDetectionTimeout({ reason }: Outage, view: ZooKeeperView): SyncTimeout | undefined {
  return reason === "leader-silent" && view.trace.header.source === "simulation" ? timingOf(view) : undefined;
}

/** A wait for better votes may exceed finalizeWait by 10%. If it is longer, assume that a message restarted it. */
const waitTolerance = 1.1;

/**
 * Checks whether a server waited clearly longer than finalizeWait. That happens when a new message restarts the wait.
 */
export function isRestartedWait(ms: number, view: ZooKeeperView): boolean {
  return ms > timingOf(view).finalizeWait * waitTolerance;
}

/** Returns a trace's timing settings, such as finalizeWait, with defaults for those that its header lacks. */
export function timingOf({ trace }: ZooKeeperView): Timing {
  return { ...defaultTiming, ...(trace.header.cluster["timing"] as Partial<Timing> | undefined) };
}
