import { groupBy, sidsOf } from "../../lists.ts";
import { type GroupSupport, groupSupportOf, isQuorum, type Support, supportOf } from "../cluster/quorum.ts";
import type { Header, ServerState, StateEvent, StepAction } from "../format/events.ts";
import { NetworkSplit } from "./network-split.ts";
import { Pauses } from "./pauses.ts";

/** The reason why a server stays LOOKING. */
export type Obstacle =
  /**
   * A leader exists, so the server needs no votes:
   * - `unreachable`: a partition or a cut link separates the server from the leader.
   * - `unconfirmed`: the server hears too few voters. It joins only after a quorum of others has named the leader.
   * - `ahead`: the server has accepted a higher epoch than the leader's, so it refuses to follow.
   * - `not-joined`: nothing keeps the server from joining, but it has not joined yet.
   */
  | { readonly kind: "unreachable" | "unconfirmed" | "ahead" | "not-joined"; readonly leader: number }
  /**
   * The server cannot count a quorum. `support` counts the voters that are running (`too-few`), or those of them that
   * the server can hear (`side`). A paused server is not running.
   */
  | { readonly kind: "too-few" | "side"; readonly support: Support; readonly groups?: readonly GroupSupport[] };

/** Servers that are still LOOKING at the end of a scenario step, for the same reason. */
export interface Stuck {
  readonly sids: readonly number[];
  readonly obstacle: Obstacle;
}

/**
 * `actions` are the steps so far, and `states` the servers' states after them. Real logs do not show the network, so
 * they give no result. Nor does a server whose election can still succeed.
 */
export function findStuckServers(
  { source, cluster }: Header,
  actions: readonly StepAction[],
  states: ReadonlyMap<number, ServerState>,
  ahead: readonly number[],
): Stuck[] {
  if (source === "log") return [];
  const network = NetworkSplit.afterSteps(cluster, actions);
  const paused = Pauses.afterSteps(actions);
  const running = sidsOf(cluster.servers).filter((sid) => states.get(sid) !== "DOWN" && !paused.has(sid));
  const hears = (to: number, from: number) => to === from || network.canSend(from, to);
  const isConnected = (a: number, b: number) => hears(a, b) && hears(b, a);
  const countIf = (counts: (sid: number) => boolean) => {
    const sids = running.filter(counts);
    const groups = groupSupportOf(cluster, sids);
    return { support: supportOf(cluster, sids), ...(groups && { groups }) };
  };
  const up = countIf(() => true);
  // A leader that cannot reach a quorum is about to give up.
  const [leader, rival] = running.filter(
    (sid) => states.get(sid) === "LEADING" && isQuorum(countIf((other) => isConnected(sid, other)).support),
  );
  const findObstacle = (sid: number): Obstacle | undefined => {
    if (!isQuorum(up.support)) return { kind: "too-few", ...up };
    if (leader === undefined || rival !== undefined) {
      const heard = countIf((other) => hears(sid, other));
      return isQuorum(heard.support) ? undefined : { kind: "side", ...heard };
    }
    if (!isConnected(sid, leader)) return { kind: "unreachable", leader };
    if (ahead.includes(sid)) return { kind: "ahead", leader };
    const isConfirmed = isQuorum(countIf((other) => other !== sid && hears(sid, other)).support);
    return { kind: isConfirmed ? "not-joined" : "unconfirmed", leader };
  };
  const stuck = running.flatMap((sid) => {
    const obstacle = states.get(sid) === "LOOKING" && findObstacle(sid);
    return obstacle ? [{ sid, obstacle, side: obstacle.kind === "side" ? network.sideOf(sid) : undefined }] : [];
  });
  return groupBy(stuck, ({ obstacle, side }) => JSON.stringify([obstacle, side])).map((same) => ({
    sids: sidsOf(same),
    obstacle: same[0].obstacle,
  }));
}

/** Returns the servers whose last change of state came from being ahead of their leader. */
export function findServersAhead(changes: readonly StateEvent[]): number[] {
  const last = new Map(changes.map((event) => [event.sid, event]));
  return sidsOf([...last.values()].filter(({ reason }) => reason === "leader-behind"));
}
