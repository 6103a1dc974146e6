/** Options for a simulation, and callbacks that report details which are not in the trace. */
export interface RunListener {
  /** If false, the simulation counts the servers' messages but emits no `message` trace events. */
  readonly messages?: boolean;
  /**
   * True if the caller keeps all trace events in memory. To protect that memory, the simulation then throws an error if
   * a long `wait` step would produce too many events.
   */
  readonly keepsEvents?: boolean;
  /**
   * If true, the simulation ends as soon as the cluster has reached its final state (`Protocol.atRest`). Otherwise it
   * runs until nothing has changed for a while.
   */
  readonly untilRest?: boolean;
  /** Called whenever the simulation uses a random number. If it is never called, every seed gives the same result. */
  readonly onRandomNumber?: () => void;
  /**
   * Called if the cluster has no leader right after a scenario step's action, such as a crash. `eligible` lists the
   * servers that could become leader.
   */
  readonly onNoLeader?: (eligible: readonly number[]) => void;
}
