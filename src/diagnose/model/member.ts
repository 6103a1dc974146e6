export interface Member {
  readonly sid: number;
  readonly role: "participant" | "observer";
  readonly weight?: number;
  readonly group?: number;
  /** The fields whose values are only guessed, such as "role". */
  readonly inferred?: readonly string[];
}

/** The sid of a log whose server is unknown, for example because the server found no myid file. */
export const unknownSid = -1;

/** A negative id that is never printed. Each log gets its own, so that unknown servers are not mixed up. */
export function placeholderSid(stream: number): number {
  return unknownSid - stream;
}

export function isKnownSid(sid: number): boolean {
  return sid > unknownSid;
}
