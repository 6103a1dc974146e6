/**
 * Clients that stood still: a laptop that slept, a machine that was suspended, a long GC. A client gives a server up when it
 * has heard nothing for two thirds of its session's time; who notices only long after that did not run meanwhile.
 */

export interface ClientPause {
  /** The first line that shows it, from 0. */
  readonly at: number;
  readonly ms: number;
}

/** ClientCnxn.SendThread.run. */
const unheard = /have not heard from server in (\d{1,12}) ?ms/;
/** HBase's Sleeper, Hadoop's JvmPauseMonitor, ZooKeeper's client in C (zookeeper_interest): they say that it was they. */
const slept =
  /We slept (\d{1,12}) ?ms instead of|Detected pause in JVM or host machine.* pause of approximately (\d{1,12}) ?ms|Exceeded deadline by (\d{1,12}) ?ms/;
const negotiated = /negotiated timeout ?= ?(\d{1,9})/;
/** What comes of it. */
const lost = /have not heard from server|[Ss]ession ?[Ee]xpired|session has (?:been )?expired|State change: LOST/;

/** Servers allow sessions of 20 ticks, which are 40 to 60 s, and HBase asks for 90 to 180 s. */
const longestMs = 180_000;
/** Few sessions last longer than that where nothing says how long. */
const usualMs = 30_000;

/** The longest time for which a client stood still, where that was longer than its session lasts. */
export function findLongestPause(lines: readonly string[]): ClientPause | undefined {
  const sessionMs = Math.max(...lines.map((line) => Number(negotiated.exec(line)?.[1] ?? 0)));
  const isLost = lines.some((line) => lost.test(line));
  const pauses = lines.flatMap((line, at): ClientPause[] => {
    const heard = Number(unheard.exec(line)?.[1] ?? 0);
    const own = Number(slept.exec(line)?.slice(1).find(Boolean) ?? 0);
    if (heard >= (sessionMs || longestMs)) return [{ at, ms: heard }];
    return isLost && own >= (sessionMs || usualMs) ? [{ at, ms: own }] : [];
  });
  return pauses.reduce<ClientPause | undefined>((most, one) => (most && most.ms >= one.ms ? most : one), undefined);
}
