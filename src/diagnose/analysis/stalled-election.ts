/**
 * Elections that a server which does not answer holds up (ZOOKEEPER-2164): up to 3.5.7, and in 3.6.0, whoever calls it sends
 * no votes to others meanwhile. One follows before the other leads, gives up, and it begins anew.
 */

import { lookingDurationMs } from "../evidence/server-log/looking-period.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import { type Facts, graceMs } from "../facts/facts.ts";
import { isServerGone } from "../facts/leadership.ts";

/** So often it is called at least, each time until the time for an answer is over. */
const fewCalls = 2;

/** Those that find no leader that stays though they would be a quorum, since they wait for another one; else none. */
export function findServersStalledByPeer(current: readonly ServerLog[], about: Facts): ServerLog[] {
  const { members } = about;
  const up = current.filter(
    (log) => !log.exit && !isServerGone(log.sid, about) && members.participants.includes(log.sid),
  );
  if (up.some(({ service, isRecent }) => service.isDone || isRecent) || !up.some((log) => isInVain(log, about)))
    return [];
  const silent = members.participants.filter((sid) =>
    up.some(({ unreachable }) => {
      const calls = unreachable.get(sid);
      return calls?.cause === "timeout" && calls.seen.count >= fewCalls;
    }),
  );
  const others = members.participants.filter((sid) => !silent.includes(sid));
  const isHeard = (sid: number) => up.some((log) => log.sid === sid || log.heard.has(sid));
  const { have, need, guessed } = members.supportOf(others.filter(isHeard));
  return silent.length > 0 && have >= need && !guessed ? up : [];
}

/** Whether it has looked for a leader, or led without followers, for longer than that takes. */
function isInVain({ looking, state, foundMs, service }: ServerLog, { endMs }: Facts): boolean {
  if (looking) return lookingDurationMs(looking) >= graceMs || service.neverSynchronised !== undefined;
  return state === "LEADING" && endMs - foundMs >= graceMs;
}
