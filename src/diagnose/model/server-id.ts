/** The sid of a log that nothing tells the server of, as when it found no myid file. */
export const unknownSid = -1;

/** One for each such log, so that two of them are not taken for one server; it is told to nobody. */
export function placeholderSid(stream: number): number {
  return unknownSid - stream;
}

/** Whether a server is known by its id. */
export function isKnownSid(sid: number): boolean {
  return sid > unknownSid;
}
