/** Scenario options, named after Elasticsearch's `discovery.zen.*` settings. Times are in ms. */
export interface ZenOptions {
  /** Includes the master itself. */
  readonly minimumMasterNodes: number;
  /** `version`: newest cluster state, then lowest id (5.0 to 6.8). `id`: lowest id only (up to 1.3). */
  readonly order: "id" | "version";
  /** How long a node collects ping replies before it chooses a master. */
  readonly pingTimeout: number;
  /** A node that wants to become master waits half as long for others to join. */
  readonly joinTimeout: number;
  readonly faultDetection: {
    /** How long the master waits after a node's reply before it pings that node again. */
    readonly interval: number;
    readonly timeout: number;
    /** Number of consecutive unanswered pings after which the peer is considered failed. */
    readonly retries: number;
  };
}

/** As in Elasticsearch 5.0 to 6.8. */
export const defaultOrder: ZenOptions["order"] = "version";

/** discovery.zen.commit_timeout */
export const commitTimeoutMs = 30_000;
/** discovery.zen.join_retry_attempts and join_retry_delay */
export const joinAttempts = 3;
export const joinRetryDelayMs = 100;
/** discovery.zen.max_pings_from_another_master */
export const maxPingsFromAnotherMaster = 3;

/** The recommended minimumMasterNodes. */
export function majority(eligible: number): number {
  return Math.floor(eligible / 2) + 1;
}
