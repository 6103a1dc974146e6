import type { SyncTimeout } from "../../../locales/shared/outages.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";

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
