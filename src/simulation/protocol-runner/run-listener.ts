/** Options and callbacks for callers that need more from a run than its trace. */
export interface RunListener {
  /** If false, the simulation counts the servers' messages but emits no `message` trace events. */
  readonly messages?: boolean;
  /**
   * True if the caller keeps all trace events in memory. A long `wait` step that would produce too many is then
   * refused.
   */
  readonly keepsEvents?: boolean;
  /**
   * If true, the last scenario step ends as soon as the protocol reports a stable state, without waiting to confirm it.
   */
  readonly untilRest?: boolean;
  /** Called whenever the simulation uses a random number. If it is never called, every seed gives the same result. */
  readonly drawn?: () => void;
  /**
   * Called right after a scenario step's action (such as a crash) if there is no leader, with the servers that could
   * lead.
   */
  readonly vacant?: (eligible: readonly number[]) => void;
}
