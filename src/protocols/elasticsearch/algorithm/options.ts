/** Scenario options, named after Elasticsearch's `discovery.zen.*` settings. Times are in ms. */
export interface ZenOptions {
  /** Number of master-eligible nodes needed to elect a master, including the master itself. */
  readonly minimumMasterNodes: number;
  /**
   * How the candidates for master are ranked:
   * - `version`: newest cluster state, then lowest id (Elasticsearch 5.0 to 6.8)
   * - `id`: lowest id only (up to 1.3)
   */
  readonly order: "id" | "version";
  /** How long a node collects ping replies before it chooses a master. */
  readonly pingTimeout: number;
  /**
   * How long a node waits for the master to accept its join request. A node that wants to become master waits half as
   * long for others to join.
   */
  readonly joinTimeout: number;
  readonly faultDetection: {
    /** How long the master waits after a node's reply before it pings that node again. */
    readonly interval: number;
    readonly timeout: number;
    /** Number of consecutive unanswered pings after which the peer is considered failed. */
    readonly retries: number;
  };
}

/**
 * By default, master candidates are ranked by cluster state version, as in Elasticsearch 5.0 to 6.8
 * (ElectMasterService.MasterCandidate.compare).
 */
export const defaultOrder: ZenOptions["order"] = "version";

/** How long a master waits for enough nodes to acknowledge a cluster state (discovery.zen.commit_timeout). */
export const commitTimeoutMs = 30_000;
/**
 * Maximum number of attempts to join a master (discovery.zen.join_retry_attempts). The pause between attempts is
 * `joinRetryDelayMs` (join_retry_delay).
 */
export const joinAttempts = 3;
export const joinRetryDelayMs = 100;
/**
 * A master reacts to a second master only after this many pings from it (discovery.zen.max_pings_from_another_master).
 */
export const maxPingsFromAnotherMaster = 3;

/** Returns the recommended minimumMasterNodes: more than half of the master-eligible nodes. */
export function majority(eligible: number): number {
  return Math.floor(eligible / 2) + 1;
}
