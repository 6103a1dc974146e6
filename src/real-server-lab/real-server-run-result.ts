/** The result of running a scenario on real servers: the leaders and the logs. */
export interface LabRun {
  /** The leader before the first scenario step, and after each step. The list ends early after a timeout. */
  readonly leaders: readonly (number | null)[];
  /** The log files of the real ZooKeeper servers that the lab started. */
  readonly logs: readonly {
    /** The path of a lab server's log file, relative to the folder that holds the files of all lab servers. */
    readonly file: string;
    readonly text: string;
    /** The number of log lines written during setup, before the first scenario step. */
    readonly preludeLines: number;
  }[];
}
