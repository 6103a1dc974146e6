import type { StateReason } from "../../core/trace/format/events.ts";
import type { Entry } from "../logs/records.ts";

type Left = Extract<Entry, { kind: "left" }>;

/**
 * The entries come from Follower.followLeader, Observer.observeLeader, Leader.lead and Leader.shutdown. `served` is
 * true if the leader ever had a quorum, which the entry does not say.
 */
export function findLeaveReason({ role, reason }: Left, cause: string, served: boolean): StateReason {
  if (role === "LEADING") {
    if (/^Forcing shutdown/i.test(reason)) return served ? "quorum-lost" : "quorum-never";
    if (/^(?:Waiting for a quorum|Timeout while waiting)/.test(reason)) return "quorum-never";
    return /Not sufficient|not enough|Only \d+/i.test(reason) ? "quorum-lost" : "left";
  }
  if (/Read timed out/.test(cause)) return "leader-silent";
  if (/ConnectException|NoRouteToHost|connect timed out|Connect timed out|Failed connect/.test(cause))
    return "leader-unreachable";
  return /EOFException|SocketException|Connection reset|ClosedChannel/.test(cause) ? "leader-lost" : "left";
}
