import { sanitize } from "../../../text/strip-control-characters.ts";
import type { PhaseEvent } from "../../../trace/format/events.ts";
import { toValidRanges } from "../../rounds/zxid-set.ts";
import { formatRoundZxid } from "../common/notation.ts";
import { countTransactions } from "./format-zxids.ts";
import type { PhaseMessages } from "./messages.en.ts";
import type { ZabContext } from "./rendering-options.ts";

/** Such as "DIFF, lacks 2 transactions". The text may wrap at `breakAt`. */
export function describeSyncReason({ detail }: PhaseEvent, context: ZabContext): { text: string; breakAt?: number } {
  const { zab } = context;
  const { mode } = detail;
  const why = whyText(detail, zab, context);
  if (mode === undefined) return { text: why };
  if (why === "") return { text: mode };
  const text = zab.mode(mode, why);
  return { text, breakAt: mode.length + 1 };
}

function whyText(detail: PhaseEvent["detail"], zab: PhaseMessages, { notation }: ZabContext): string {
  const { why, from, zxid, discarded, inTree, received } = detail;
  const missingCount = received && countTransactions(toValidRanges(received));
  const extraRanges = inTree ? [...(discarded ?? []), ...inTree] : discarded;
  const extraCount = extraRanges && countTransactions(toValidRanges(extraRanges));
  switch (why) {
    case undefined:
      return "";
    case "same":
      return zab.same;
    case "behind":
      return zab.behind(missingCount);
    case "new-epoch":
      return zab.newEpochOnly(from === undefined ? "" : formatRoundZxid(from, notation), missingCount);
    case "ahead":
      return zab.ahead(extraCount);
    case "diverged":
      return zab.diverged(extraCount);
    case "other-epoch":
      return zab.otherEpoch(extraCount);
    case "too-far":
      // A follower that has every write gets a snapshot only because the leader has no recent transactions in memory.
      return missingCount || zxid === undefined ? zab.tooFar : zab.keepsNone(formatRoundZxid(zxid, notation));
    case "unknown":
      return zab.unknown;
    default:
      return sanitize(String(why));
  }
}
