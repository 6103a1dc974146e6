/** Options for a simulation, and callbacks that report details which are not in the trace. */
export interface RunListener {
  /** If false, messages are counted, but no `message` events are emitted. */
  readonly messages?: boolean;
  /** Whether the caller keeps all events in memory. A `wait` step with too many events then throws. */
  readonly keepsEvents?: boolean;
  /** Stop as soon as `Protocol.atRest` holds, instead of when nothing has changed for a while. */
  readonly untilRest?: boolean;
  /** If this is never called, every seed gives the same result. */
  readonly onRandomNumber?: () => void;
  /** Called if there is no leader right after a step's action, with the servers that could become leader. */
  readonly onNoLeader?: (eligible: readonly number[]) => void;
}
