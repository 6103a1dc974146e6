import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { TailBuffer } from "../server-log/log-end.ts";

export interface ExpiredSession {
  readonly session: string;
  readonly timeoutMs: number;
  readonly evidence: Evidence;
}

interface DisconnectedClient {
  readonly sessions: ReadonlySet<string>;
  readonly evidence: Evidence;
}

/** ZooKeeperServer.expire. */
const expiryMessage = /Expiring session (0x[\da-f]{1,16}), timeout of (\d+) ?ms exceeded/;
const connectionLost =
  /(?:likely server has closed socket|have not heard from server|Connection reset by peer|socket connection broken|closing socket connection)/;
const sessionId = /session ?id:? ?=? ?(0x[1-9a-f][\da-f]{0,15})/i;

export function findLostSessionIds(lines: readonly string[]): ReadonlySet<string> {
  return new Set(lines.flatMap((line) => (connectionLost.test(line) ? (sessionId.exec(line)?.[1] ?? []) : [])));
}

export function readExpiredSessions(file: string, { text, isWhole }: TailBuffer): ExpiredSession[] {
  if (!isWhole || !expiryMessage.test(text)) return [];
  return text.split(/\r?\n/).flatMap((line, at) => {
    const [, session, ms] = expiryMessage.exec(line) ?? [];
    const evidence = evidenceAt(file, at, line);
    return session ? [{ session, timeoutMs: Number(ms), evidence }] : [];
  });
}

/** Prefers the session that the client's error names. */
export function matchExpiredSession(
  { sessions, evidence }: DisconnectedClient,
  expired: readonly ExpiredSession[],
): ExpiredSession | undefined {
  const own = expired.filter(({ session }) => sessions.has(session));
  return own.find(({ session }) => evidence.text.includes(session)) ?? own[0];
}
