export interface LabRun {
  /** The leader at the start, and after each step. The list ends early if the run timed out. */
  readonly leaders: readonly (number | null)[];
  readonly logs: readonly {
    /** Relative to the lab's folder, such as `server-1/zookeeper.log`. */
    readonly file: string;
    readonly text: string;
    /** The number of lines that were logged while the initial leader was set up. */
    readonly preludeLines: number;
  }[];
}
