import type { LossStatement } from "../explain/losses/statements.ts";
import { formatTooFewGroups, pluralForm, span } from "../messages/grammar.en.ts";
import { votesOf } from "./votes.en.ts";

/** `numbers` is the deciding comparison, such as "7 < 8". If a leader `isElected`, a split may have healed since. */
export function describeLoss(
  { reason, sids, own, ahead, better, latency, side }: LossStatement,
  numbers: string | undefined,
  isElected: boolean,
): string {
  const [them, their] = sids.length === 1 ? ["it", "its"] : ["them", "their"];
  const compared = numbers === undefined ? "" : ` (${numbers})`;
  const aside = ahead ? `, which matters more than ${their} higher ${ahead === "sid" ? "server id" : ahead}` : "";
  const has = isElected ? "had" : "has";
  switch (reason) {
    case "down":
      return "down";
    case "unstarted":
      return "not running";
    case "observer":
      return "an observer has no vote and cannot lead";
    case "member":
      return pluralForm(sids, "not a member", "not members");
    case "added":
      return "added to the ensemble after the election";
    case "promoted":
      return `had no vote in the election, and became ${pluralForm(sids, "a voter", "voters")} later`;
    case "weight":
      return "a server with weight 0 cannot lead";
    case "peerEpoch":
      return `lower epoch${compared}${aside}`;
    case "zxid":
      return `lower zxid${compared}${aside}`;
    case "sid":
      return `same zxid, lower sid${compared}`;
    case "early":
      return "voted too early: the winner was not LOOKING yet, so it missed the vote";
    case "slow":
      return `had a better vote, but the vote took ${span(latency ?? [0, 0])} ms and arrived after the election`;
    case "late":
    case "uncounted": {
      const field = better && { peerEpoch: "higher epoch", zxid: "higher zxid", sid: "same zxid, higher sid" }[better];
      const why = reason === "late" ? "too late for the election" : `the winner decided without ${their} vote`;
      return field ? `${field}${compared}, but ${why}` : why;
    }
    case "back":
      return "down during the election, and came back later";
    case "partition":
      return `cut off: ${their} votes could not reach the other servers`;
    case "side":
      if (side?.support.unit === "groups")
        return `${their} side of the network ${has} ${formatTooFewGroups(side.support)}`;
      return `${their} side of the network ${has} only ${side ? votesOf(side.support) : "a minority"}`;
    case "link":
      return `${their} messages to the leader did not arrive`;
    case "pause":
      return `${isElected ? "paused during the election" : "paused"}: the other servers got no votes from ${them}`;
    case "loss":
      return `${their} votes were lost in the network`;
    case "away":
      return "already following a leader during the election, so not LOOKING";
    case "silent":
      return `silent: the other servers received nothing from ${them}`;
    case "led":
      return "still LEADING at that time, so not part of this election";
    case "leading":
      return "also LEADING";
    case "short":
      return "not enough votes";
    case "unknown":
      // Even without an initial vote, the trace may have later votes of these servers.
      return own.length > 0 ? "the trace does not show the reason" : `the trace shows too little about ${them}`;
    case "seen-late":
      return `the logs show ${their} ${pluralForm(sids, "vote", "votes")} only after the election`;
    case "looking":
      return "still LOOKING when the trace ends";
    case "follower":
      return `FOLLOWING; the trace does not show why ${pluralForm(sids, "it", "they")} lost`;
    case "no-election":
      return "no new leader was elected";
  }
}
