/** Options for a simulation, and callbacks that report details which are not in the trace. */
export interface RunListener {
  /** If false, the simulation counts the servers' messages but emits no `message` trace events. */
  readonly messages?: boolean;
  /**
   * True if the caller keeps all trace events in memory. A `wait` step that would produce too many events is then
   * refused.
   */
  readonly keepsEvents?: boolean;
  /** If true, the last scenario step ends as soon as the protocol reports that nothing more will change. */
  readonly untilRest?: boolean;
  /** Called whenever the simulation uses a random number. If it is never called, every seed gives the same result. */
  readonly onRandomNumber?: () => void;
  /**
   * Called if the cluster has no leader right after a scenario step's action, such as a crash. `eligible` lists the
   * servers that could become leader.
   */
  readonly onNoLeader?: (eligible: readonly number[]) => void;
}
