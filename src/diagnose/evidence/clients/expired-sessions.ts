/** Sessions that clients had and servers let go, as the end of a log and those of clients show them. */
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { TailBuffer } from "../server-log/tail-summary.ts";

export interface ExpiredSession {
  readonly session: string;
  /** How long it lasts without its client, in ms. */
  readonly timeoutMs: number;
  readonly evidence: Evidence;
}

/** A client, and the sessions whose connection it lost. */
interface Loser {
  readonly sessions: ReadonlySet<string>;
  readonly evidence: Evidence;
}

/** ZooKeeperServer.expire. */
const expiring = /Expiring session (0x[\da-f]{1,16}), timeout of (\d+) ?ms exceeded/;
/** What a client says of a connection that it has lost. */
const losing =
  /(?:likely server has closed socket|have not heard from server|Connection reset by peer|socket connection broken|closing socket connection)/;
const ofSession = /session ?id:? ?=? ?(0x[1-9a-f][\da-f]{0,15})/i;

/** @param text lines of a client */
export function findLostSessionIds(text: readonly string[]): ReadonlySet<string> {
  return new Set(text.flatMap((line) => (losing.test(line) ? (ofSession.exec(line)?.[1] ?? []) : [])));
}

export function readExpiredSessions(file: string, { text, isWhole }: TailBuffer): ExpiredSession[] {
  if (!isWhole || !expiring.test(text)) return [];
  return text.split(/\r?\n/).flatMap((line, at) => {
    const [, session, ms] = expiring.exec(line) ?? [];
    const evidence = evidenceAt(file, at, line);
    return session ? [{ session, timeoutMs: Number(ms), evidence }] : [];
  });
}

/** A session that a client lost with its connection, as it lived and found no server in time: the one that its line names, if any. */
export function matchExpiredSession(
  { sessions, evidence }: Loser,
  expired: readonly ExpiredSession[],
): ExpiredSession | undefined {
  const own = expired.filter(({ session }) => sessions.has(session));
  return own.find(({ session }) => evidence.text.includes(session)) ?? own[0];
}
