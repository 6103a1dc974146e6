/** A period in which a client process was frozen, for example by laptop sleep or a long garbage collection. */

export interface ClientPause {
  readonly at: number;
  readonly ms: number;
}

/**
 * Matches the Java client's timeout message, and captures the length of the silence in ms (ClientCnxn.SendThread.run).
 *
 * A running client logs this message after two thirds of its session timeout. A much longer silence means that the
 * client process was frozen.
 */
const silenceMessage = /have not heard from server in (\d{1,12}) ?ms/;
/** Matches the pause warnings of HBase's Sleeper, Hadoop's JvmPauseMonitor and the C client (zookeeper_interest). */
const pauseMessage =
  /We slept (\d{1,12}) ?ms instead of|Detected pause in JVM or host machine.* pause of approximately (\d{1,12}) ?ms|Exceeded deadline by (\d{1,12}) ?ms/;
const negotiated = /negotiated timeout ?= ?(\d{1,9})/;
/** Matches a client's messages about a timed-out connection or an expired session. */
const sessionLost =
  /have not heard from server|[Ss]ession ?[Ee]xpired|session has (?:been )?expired|State change: LOST/;

/**
 * The longest session timeout that a client is expected to have, in ms. By default, servers limit it to 20 ticks (40 to
 * 60 s). HBase setups use more: 90 to 180 s.
 */
const maxSessionMs = 180_000;
/**
 * Most clients use this session timeout or a shorter one, in ms. If the log does not show the real timeout, the pause
 * in a warning such as "We slept …" is compared with this value.
 */
const usualSessionMs = 30_000;

/** Returns a client's longest pause, counting only pauses that lasted at least the session timeout. */
export function findLongestPause(lines: readonly string[]): ClientPause | undefined {
  const sessionMs = Math.max(...lines.map((line) => Number(negotiated.exec(line)?.[1] ?? 0)));
  const isLost = lines.some((line) => sessionLost.test(line));
  const pauses = lines.flatMap((line, at): ClientPause[] => {
    const silenceMs = Number(silenceMessage.exec(line)?.[1] ?? 0);
    const pauseMs = Number(pauseMessage.exec(line)?.slice(1).find(Boolean) ?? 0);
    if (silenceMs >= (sessionMs || maxSessionMs)) return [{ at, ms: silenceMs }];
    return isLost && pauseMs >= (sessionMs || usualSessionMs) ? [{ at, ms: pauseMs }] : [];
  });
  return pauses.reduce<ClientPause | undefined>(
    (longest, one) => (longest && longest.ms >= one.ms ? longest : one),
    undefined,
  );
}
