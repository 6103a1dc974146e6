export interface Member {
  readonly sid: number;
  readonly role: "participant" | "observer";
  readonly weight?: number;
  readonly group?: number;
  /** The fields whose values are only guessed, such as "role". */
  readonly inferred?: readonly string[];
}
