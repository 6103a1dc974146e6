/** A member of the ensemble, according to a configuration or a log. */
export interface Member {
  readonly sid: number;
  readonly role: "participant" | "observer";
  readonly weight?: number;
  readonly group?: number;
  /** The names of the fields whose values are guessed. It contains "role" if the logs may not name all voters. */
  readonly inferred?: readonly string[];
}
