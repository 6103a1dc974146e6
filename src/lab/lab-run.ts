/** The result of running a scenario on real servers: the leaders and the logs. */
export interface LabRun {
  /** The leader before the first step, and after each step. The list ends early if the servers did not settle. */
  readonly leaders: readonly (number | null)[];
  /** The logs of the servers that were started. */
  readonly logs: readonly {
    /** The path within the lab's folder. */
    readonly file: string;
    readonly text: string;
    /** The number of lines that were written before the first step. */
    readonly preludeLines: number;
  }[];
}
