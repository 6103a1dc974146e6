/** The sid of a log that nothing tells the server of, as when it found no myid file. */
export const unnamed = -1;

/** One for each such log, so that two of them are not taken for one server; it is told to nobody. */
export function unnamedSid(stream: number): number {
  return unnamed - stream;
}

/** Whether a server is known by its id. */
export function isNamed(sid: number): boolean {
  return sid > unnamed;
}
