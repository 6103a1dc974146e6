import type { SyncTimeout } from "../../../locales/message-helpers/outage-message-types.ts";
import type { Timing } from "../../../scenario/model/cluster.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { ZooKeeperView } from "../../../trace/query/zookeeper-trace-type.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";

/**
 * Returns the timeout settings that explain how long followers took to notice a silent leader. Undefined for other
 * outages, and for real logs, whose settings may differ.
 */
export function findDetectionTimeout({ reason }: Outage, view: ZooKeeperView): SyncTimeout | undefined {
  return reason === "leader-silent" && view.trace.header.source === "simulation" ? timingOf(view) : undefined;
}

/** A wait for better votes counts as restarted if it is longer than finalizeWait times this factor. */
const waitTolerance = 1.1;

/** Checks whether a wait for better votes clearly exceeded finalizeWait, which means that a message restarted it. */
export function isRestartedWait(ms: number, view: ZooKeeperView): boolean {
  return ms > timingOf(view).finalizeWait * waitTolerance;
}

/** Returns a trace's timing settings, such as finalizeWait, with defaults for those that its header lacks. */
export function timingOf({ trace }: ZooKeeperView): Timing {
  return { ...defaultTiming, ...(trace.header.cluster["timing"] as Partial<Timing> | undefined) };
}
