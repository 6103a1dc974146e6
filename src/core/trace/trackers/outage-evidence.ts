import { sidsOf } from "../../lists.ts";
import { isQuorum, supportOf } from "../cluster/quorum.ts";
import { applyMembershipToCluster } from "../cluster/servers.ts";
import type { ServerState, StateEvent, TraceCluster, TraceEvent } from "../format/events.ts";

/** With the usual syncLimit, a running server logs the loss of its leader within this time. */
const maxNoticeMs = 15_000;

/** Lines of different servers about the same moment can be this far apart. */
const sameMomentMs = 1000;

/** "unknown" means that clients may have been served in between. */
type OutageLength = "exact" | "at-least" | "unknown";

interface EndedOutage {
  readonly began: number;
  readonly ended: number;
  /** The leader that serves afterwards, and whether a log shows its election. */
  readonly leader: number;
  readonly hasElection: boolean;
}

/** What the logs have shown since clients were last served. */
interface Gap {
  hasEndedRole: boolean;
  /** Whether a server logged the end of its role when it happened. */
  hasLoggedFailure: boolean;
  newLeader?: { readonly sid: number; readonly isLogged: boolean } | undefined;
  /** When a server first reported that it follows, although no log showed a new leader. */
  reportedMs?: number;
  /** Whether there was a leader whose service no log would have shown. */
  hasMissedLeader: boolean;
  /** When a server began to serve clients. */
  readonly servedMs: number[];
  /** The last time at which servers in an unknown state were a quorum, and no log showed a new leader. */
  blindMs?: number;
}

const newGap = (): Gap => ({ hasEndedRole: false, hasLoggedFailure: false, hasMissedLeader: false, servedMs: [] });

/** Judges how well real logs show the length of an outage. Call `clear` whenever clients are served. */
export class OutageEvidence {
  #cluster: TraceCluster;
  /** The servers whose own log shows their present state. */
  readonly #logged = new Map<number, ServerState>();
  /** The servers that the logs of others show as LOOKING or DOWN. */
  readonly #idle: Set<number>;
  #gap = newGap();

  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#cluster = cluster;
    const known = cluster.servers.filter(({ inferred = [] }) => !inferred.includes("state"));
    this.#idle = new Set(sidsOf(known).filter((sid) => isIdle(states.get(sid))));
  }

  add(event: TraceEvent): void {
    if (event.type === "members") this.#cluster = applyMembershipToCluster(this.#cluster, event);
    if (event.type === "phase" && event.phase === "broadcast") this.#gap.servedMs.push(event.t);
    if (event.type !== "state") return;
    this.#trackGap(event);
    this.#trackServer(event);
  }

  clear(): void {
    this.#gap = newGap();
  }

  judge({ began, ended, leader, hasElection }: EndedOutage): OutageLength {
    const { newLeader, servedMs, hasMissedLeader, blindMs = began, hasEndedRole, hasLoggedFailure } = this.#gap;
    // Only the member list changed. The old leader may have gone on serving with its own, shorter list.
    if (!hasEndedRole) return "unknown";
    // A leader without a quorum steps down. If this one did not, it had followers that the logs do not show.
    if (newLeader?.sid !== leader || !servedMs.includes(ended)) return "unknown";
    // A follower that joins a leader without a log does not show since when that leader has served.
    if (!newLeader.isLogged && !hasElection) return "unknown";
    const hasServed = servedMs.some((ms) => began + sameMomentMs < ms && ms < ended - sameMomentMs);
    if (hasServed || hasMissedLeader || blindMs > began + maxNoticeMs) return "unknown";
    // A crash that no running server logged shows only at the next start.
    return hasLoggedFailure ? "exact" : "at-least";
  }

  #trackGap({ t, sid, from, to, reason, inferred }: StateEvent): void {
    const gap = this.#gap;
    const { newLeader } = gap;
    const isLogged = !inferred && reason !== "heard";
    const endsRole = !isIdle(from) && isIdle(to);
    if (endsRole) gap.hasEndedRole = true;
    if (isLogged && endsRole) gap.hasLoggedFailure = true;
    if (!newLeader) {
      if (this.#mayServeUnseen()) gap.blindMs = t;
      if (to === "FOLLOWING" && !isLogged) gap.reportedMs ??= t;
    } else if (!newLeader.isLogged && (sid === newLeader.sid || to === "LEADING" || (isLogged && endsRole))) {
      // The leader has no log, and it or its witness has moved on. It may have served with other followers.
      gap.hasMissedLeader = true;
    }
    if (to === "LEADING") {
      if (t - (gap.reportedMs ?? t) > sameMomentMs) gap.hasMissedLeader = true;
      gap.newLeader = { sid, isLogged };
    } else if (sid === newLeader?.sid) gap.newLeader = undefined;
  }

  #trackServer({ sid, to, inferred }: StateEvent): void {
    if (!inferred || this.#logged.has(sid)) this.#logged.set(sid, to);
    else if (isIdle(to)) this.#idle.add(sid);
    else this.#idle.delete(sid);
    // Nobody is left to log what the servers without a log do.
    const states = [...this.#logged.values()];
    if (states.length > 0 && states.every((state) => state === "DOWN")) this.#idle.clear();
  }

  #mayServeUnseen(): boolean {
    const unknown = sidsOf(this.#cluster.servers).filter((sid) => !this.#logged.has(sid) && !this.#idle.has(sid));
    return isQuorum(supportOf(this.#cluster, unknown));
  }
}

function isIdle(state: ServerState | undefined): boolean {
  return state === "LOOKING" || state === "DOWN";
}
