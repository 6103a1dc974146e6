/** Default values for the fields that a scenario omits. */
import type { Network, Release, Timing } from "./cluster.ts";

export const defaultNetwork: Network = { latency: { min: 1, max: 1 }, loss: 0, seed: 1 };

/**
 * Default timing. `tickTime`, `initLimit` and `syncLimit` come from ZooKeeper's sample zoo.cfg. The other values come
 * from FastLeaderElection.
 */
export const defaultTiming: Timing = {
  tickTime: 2000,
  initLimit: 10,
  syncLimit: 5,
  finalizeWait: 200,
  minNotificationInterval: 200,
  maxNotificationInterval: 60_000,
};

/**
 * The ZooKeeper release that is simulated by default. The simulation is tested against real servers of this release,
 * and articles about ZooKeeper describe its behaviour.
 */
export const defaultRelease: Release = "3.8.0";

/** The default number of committed proposals that a leader keeps in memory (ZKDatabase.DEFAULT_COMMIT_LOG_COUNT). */
export const defaultCommitLogCount = 500;

/** Placeholder for a zxid that the user does not know. */
export const unknownZxid = "-";
