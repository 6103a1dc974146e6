import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import { judgeLists } from "../../facts/own-lists.ts";
import type { FindingOf } from "../../model/finding.ts";

export const membersDisagreeRule: Rule<"members-disagree"> = {
  kind: "members-disagree",
  summary: "The logs show that the servers disagree about which servers belong to the ensemble.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  tags: ["link-broken"],
  endsBy: ["restart"],
  check(facts) {
    const { tallies, lists } = facts;
    const all = tallies
      .of(...Object.keys(unknownMemberMessages))
      // Earlier lines are about another list, and are normal during a reconfiguration.
      .filter(({ last }) => (last.ms ?? 0) >= lists.changedMs)
      .flatMap((tally) => parseDisagreement(tally) ?? []);
    return groupBy(all, ({ stranger }) => String(stranger)).map((group) => {
      const sids = group.map(({ sid }) => sid);
      const [{ how, stranger }] = group;
      const detail = { kind: "members-disagree", stranger, how, ...judgeLists([stranger], facts) } as const;
      return findingFromLogs("error", sids, group, detail);
    });
  },
  servers: { involved: ({ sids, stranger }) => [...sids, stranger] },
  causedBy: [
    {
      kind: "members-differ",
      because: "The configurations show the difference.",
      when: (effect, cause) => cause.ids.includes(effect.stranger),
    },
  ],
};

type DisagreementKind = FindingOf<"members-disagree">["how"];

const unknownMemberMessages: Record<string, { how: DisagreementKind; arg: string }> = {
  "vote-of-stranger": { how: "sender", arg: "from" },
  "vote-for-stranger": { how: "vote", arg: "leader" },
  "unknown-sid": { how: "target", arg: "to" },
  "unknown-leader": { how: "leader", arg: "leader" },
};

function parseDisagreement(tally: FailureCount) {
  const message = unknownMemberMessages[tally.signature];
  if (!message) return undefined;
  const stranger = Number(tally.args[message.arg]);
  // Negative ids are temporary ids that ZooKeeper gives to observers.
  return stranger >= 0 ? { ...tally, how: message.how, stranger } : undefined;
}
