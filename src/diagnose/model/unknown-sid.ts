/** The sid of a log whose server is unknown, for example because the server found no myid file. */
export const unknownSid = -1;

/**
 * Returns a stand-in server id for a log that does not show which server wrote it. The id is negative and is never
 * printed. Each log gets its own id, so that different servers are not mixed up.
 */
export function placeholderSid(stream: number): number {
  return unknownSid - stream;
}

/** Returns whether a sid is a real server id, and not a placeholder. */
export function isKnownSid(sid: number): boolean {
  return sid > unknownSid;
}
