import { decisionNotification, observerReply, proposalNotification } from "../election/server-state.ts";
import { sameVote } from "../election/vote.ts";
import type { Notification } from "../election/vote-notification.ts";
import type { Network } from "./election-network.ts";
import type { Node } from "./simulated-server.ts";

/** Whether the election is over, or so stuck that resending would change nothing. No notification may be in flight. */
export function isSettled(
  nodes: readonly Node[],
  network: Network,
  lastReceived: (node: Node, sender: Node) => Notification | undefined,
  hasResentVote: (node: Node) => boolean,
): boolean {
  const looking = nodes.filter((node) => node.fle?.peerState === "LOOKING" && !node.paused);
  if (!looking.every((node) => !node.fle?.finalizing && hasResentVote(node))) return false;
  return !network.lossy || looking.every((node) => allHeard(node));

  function allHeard(node: Node): boolean {
    return nodes.every((other) => {
      if (other === node || !other.fle || other.paused) return true;
      return hasHeard(other, node) && hasHeard(node, other);
    });
  }

  function hasHeard(node: Node, sender: Node): boolean {
    const newest = newestFor(node, sender);
    if (!newest || !network.isLinkIntact(sender.index, node.index)) return true;
    // A sender that is no longer LOOKING only replies to votes. If this server's votes cannot reach it, no reply will
    // come.
    if (sender.fle?.peerState !== "LOOKING" && !network.isLinkIntact(node.index, sender.index)) return true;
    const last = lastReceived(node, sender);
    return (
      last?.state === newest.state && last.electionEpoch === newest.electionEpoch && sameVote(last.vote, newest.vote)
    );
  }
}

/** Returns the notification that `sender` would send to `node` now, or undefined if it would send none. */
function newestFor(node: Node, sender: Node): Notification | undefined {
  if (!sender.fle) return undefined;
  // An observer receives votes only as replies to its own notifications. It sends those only while it is LOOKING.
  if (node.voter === undefined && node.fle?.peerState !== "LOOKING") return undefined;
  if (node.voter === undefined) return sender.voter === undefined ? undefined : observerReply(sender.fle);
  if (sender.fle.peerState === "LOOKING") return proposalNotification(sender.fle);
  return sender.voter === undefined ? undefined : decisionNotification(sender.fle);
}
