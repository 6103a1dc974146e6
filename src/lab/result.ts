/** The result of running a scenario on real servers: the leaders and the logs. */
export interface LabRun {
  /**
   * The real servers' leader at the start, and then after each scenario step. If the servers did not become stable in
   * time, the remaining steps have no entry.
   */
  readonly leaders: readonly (number | null)[];
  /** The log files that the real ZooKeeper servers wrote during the run. */
  readonly logs: readonly {
    /**
     * The path of the log file, such as `server-1/zookeeper.log`. It is relative to the folder that holds all servers'
     * files.
     */
    readonly file: string;
    readonly text: string;
    /**
     * Number of lines that the server wrote to this log file before the first scenario step. They come from setting up
     * the scenario's initial leader.
     */
    readonly preludeLines: number;
  }[];
}
