/** Options and callbacks for callers that need more from a run than its trace. */
export interface RunListener {
  /** If false, messages are counted but not emitted. */
  readonly messages?: boolean;
  /** The caller keeps all events in memory, so waits may add only a limited number of them. */
  readonly keepsEvents?: boolean;
  /** The last step may end as soon as the protocol is at rest, without the quiet period that would follow. */
  readonly untilRest?: boolean;
  /** Called for each random number. If it is never called, every seed gives the same result. */
  readonly drawn?: () => void;
  /** Called right after a step's action if there is no leader, with the servers that could become leader. */
  readonly vacant?: (eligible: readonly number[]) => void;
}
