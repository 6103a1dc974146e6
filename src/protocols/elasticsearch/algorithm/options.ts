/** Scenario options, named after Elasticsearch's `discovery.zen.*` settings. Times are in ms. */
export interface ZenOptions {
  /**
   * Number of master-eligible nodes, including the master, that an election needs. That many must answer the pings,
   * join the master and acknowledge its cluster state.
   */
  readonly minimumMasterNodes: number;
  /** How candidates are ranked: by newest cluster state and then lowest id (5.0 to 6.8), or by id only (up to 1.3). */
  readonly order: "id" | "version";
  /** How long a node collects ping replies before it chooses a master. */
  readonly pingTimeout: number;
  /** How long a node waits for its join to be accepted. A self-elected node waits half as long for joins. */
  readonly joinTimeout: number;
  readonly faultDetection: {
    /** Delay in ms between the reply to a fault detection ping and the next ping. */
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
 * Maximum number of attempts to join a master (discovery.zen.join_retry_attempts). `joinRetryDelayMs` is the delay
 * between them (join_retry_delay).
 */
export const joinAttempts = 3;
export const joinRetryDelayMs = 100;
/** Number of pings from another master after which a master reacts (discovery.zen.max_pings_from_another_master). */
export const maxPingsFromAnotherMaster = 3;

/** Returns the recommended minimumMasterNodes: more than half of the master-eligible nodes. */
export function majority(eligible: number): number {
  return Math.floor(eligible / 2) + 1;
}
