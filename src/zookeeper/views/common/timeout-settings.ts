import type { SyncTimeout } from "../../../locales/shared/outages.ts";
import type { Timing } from "../../../scenario/model/cluster.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import type { ZooKeeperView } from "../../../trace/view/typed-zookeeper-trace.ts";

/**
 * Returns the timeout settings that determined when followers noticed a silent leader. Returns undefined if the outage
 * had another cause, or for real logs, whose settings may differ.
 */
export function findDetectionTimeout({ reason }: Outage, view: ZooKeeperView): SyncTimeout | undefined {
  return reason === "leader-silent" && view.trace.header.source === "simulation" ? timingOf(view) : undefined;
}

/** A wait before a decision counts as unusually long if it exceeds finalizeWait multiplied by this factor. */
const waitTolerance = 1.1;

/** Returns whether a wait for a better vote took clearly longer than finalizeWait, because messages restarted it. */
export function isRestartedWait(ms: number, view: ZooKeeperView): boolean {
  return ms > timingOf(view).finalizeWait * waitTolerance;
}

/** Returns the timing in a trace's header, completed with the defaults. */
export function timingOf({ trace }: ZooKeeperView): Timing {
  return { ...defaultTiming, ...(trace.header.cluster["timing"] as Partial<Timing> | undefined) };
}
