/** The sid of a log whose server is unknown, for example because the server found no myid file. */
export const unknownSid = -1;

/**
 * Returns a negative id for a log whose server is unknown. Each log gets a different id, so that two logs are not
 * treated as one server. The id is never printed.
 */
export function placeholderSid(stream: number): number {
  return unknownSid - stream;
}

/** Returns whether a sid is a real server id, and not a placeholder. */
export function isKnownSid(sid: number): boolean {
  return sid > unknownSid;
}
