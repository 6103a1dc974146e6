/** A member of the ensemble, according to a configuration or a log. */
export interface Member {
  readonly sid: number;
  readonly role: "participant" | "observer";
  readonly weight?: number;
  readonly group?: number;
  /** The names of the fields whose values are only guessed, such as "role". */
  readonly inferred?: readonly string[];
}
