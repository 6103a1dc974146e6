import type { Header } from "../format/events.ts";

/** Returns the leader that the scenario expects, or null if it expects none. */
export function expectedLeader({ cluster }: Header): number | null {
  const expect = cluster["expect"];
  if (typeof expect !== "object" || expect === null || !("leader" in expect)) return null;
  return typeof expect.leader === "number" ? expect.leader : null;
}
