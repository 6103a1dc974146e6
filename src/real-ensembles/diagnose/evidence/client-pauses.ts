/** A client was frozen, as by laptop sleep or a long garbage collection. */

export interface ClientPause {
  readonly at: number;
  readonly ms: number;
}

/**
 * A running client logs this after two thirds of its session timeout (ClientCnxn.SendThread.run). A much longer silence
 * means that it was frozen.
 */
const silenceMessage = /have not heard from server in (\d{1,12}) ?ms/;
/** From HBase's Sleeper, Hadoop's JvmPauseMonitor and the C client (zookeeper_interest). */
const pauseMessage =
  /We slept (\d{1,12}) ?ms instead of|Detected pause in JVM or host machine.* pause of approximately (\d{1,12}) ?ms|Exceeded deadline by (\d{1,12}) ?ms/;
const negotiated = /negotiated timeout ?= ?(\d{1,9})/;
const sessionLost =
  /have not heard from server|[Ss]ession ?[Ee]xpired|session has (?:been )?expired|State change: LOST/;

/** By default, servers limit sessions to 20 ticks (40 to 60 s). HBase setups use 90 to 180 s. */
const maxSessionMs = 180_000;
/** Most clients use at most this timeout. */
const usualSessionMs = 30_000;

export function findPauses(lines: readonly string[]): ClientPause[] {
  const sessionMs = Math.max(...lines.map((line) => Number(negotiated.exec(line)?.[1] ?? 0)));
  const isLost = lines.some((line) => sessionLost.test(line));
  return lines.flatMap((line, at): ClientPause[] => {
    const silenceMs = Number(silenceMessage.exec(line)?.[1] ?? 0);
    const pauseMs = Number(pauseMessage.exec(line)?.slice(1).find(Boolean) ?? 0);
    if (silenceMs >= (sessionMs || maxSessionMs)) return [{ at, ms: silenceMs }];
    return isLost && pauseMs >= (sessionMs || usualSessionMs) ? [{ at, ms: pauseMs }] : [];
  });
}

export function longestPause(pauses: readonly ClientPause[]): ClientPause | undefined {
  return pauses.reduce<ClientPause | undefined>(
    (longest, one) => (longest && longest.ms >= one.ms ? longest : one),
    undefined,
  );
}
