import { formatThousands } from "../../messages/format-numbers.ts";
import { list, plural, pluralForm, servers } from "../../messages/grammar.en.ts";
import type { ShortFactMessages } from "../presenter.ts";
import type { Absence } from "../zookeeper-clients/explain/why-participant-missed-election.ts";
import { texts as sessions } from "../zookeeper-clients/explain-short.en.ts";
import type { RaceFact } from "./explain/explanation-types.ts";

/**
 * Why a server is not the leader:
 * - `late`: it lost the race to create the leader znode
 * - `before`: it is a former leader
 * - `taken`: the leader znode already existed
 */
export type LossReason = Absence | "late" | "before" | "taken";

export interface RaceShortMessages {
  readonly facts: ShortFactMessages<RaceFact>;
  readonly why: (why: LossReason) => string;
}

export const texts: RaceShortMessages = {
  facts: {
    ...sessions.facts,
    leads({ leader, tried, partitions, led }) {
      const serverLeads = partitions === 1 ? `S${leader} leads` : `S${leader} leads partition 1`;
      const total = partitions === 1 ? "" : ` In total, S${leader} leads ${led} of the ${partitions} partitions.`;
      if (tried === 0) return `${serverLeads}: it never lost the leader znode.${total}`;
      if (tried === 1) return `${serverLeads}: no other server tried to create the leader znode.${total}`;
      return `${serverLeads}: ${formatThousands(tried)} servers tried to create the leader znode, and S${leader} was first. The order of the requests is random, so a different --seed may give a different winner.${total}`;
    },
    herd({ fired, partitions, woken }, isNew) {
      const perServer =
        partitions > 1 && fired === partitions * woken.length
          ? ` ${pluralForm(woken, "This server", "Each of these servers")} was watching all ${formatThousands(partitions)} leader znodes, one per partition.`
          : "";
      const name = isNew("herd") && fired > 1 ? " Waking all waiting servers at once is called the herd effect." : "";
      return `${fired === 1 ? "1 watch fires" : `${formatThousands(fired)} watches fire at once`} and ${pluralForm(fired, "wakes", "wake")} ${servers(woken)}.${perServer}${name}`;
    },
    race({ order, winner }) {
      const late = order.filter((sid) => sid !== winner);
      if (winner === null)
        return `${servers(order)} ${pluralForm(order, "tries", "try")} to create the leader znode, but the znode already exists.`;
      if (late.length === 0) return `S${winner} creates the leader znode.`;
      return `S${winner}'s request arrives first and creates the leader znode. ${servers(late)} ${pluralForm(late, "gets", "get")} the error NodeExists.`;
    },
    spread({ won, tried, refused }) {
      if (won.length === 0) return undefined;
      const shares = won.map(([sid, partitions]) => `S${sid} wins ${plural(partitions, "partition")}`);
      return `${list(shares)}. Of the ${formatThousands(tried)} requests to create a leader znode, ${formatThousands(refused)} ${pluralForm(refused, "fails", "fail")} because the znode already exists.`;
    },
    views: () => undefined,
    load: ({ messages, replicas, partitions }) =>
      partitions === 1
        ? undefined
        : `The race to create the leader znodes takes ${formatThousands(messages)} messages, and the servers set ${formatThousands(partitions * replicas)} new watches.`,
    choice: () =>
      "To avoid waking all servers at once (the herd effect), use a queue in which each server watches only the server before it. Curator uses such a queue (--protocol curator).",
    kafka: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "late":
        return "lost the race";
      case "before":
        return "was the leader until its session ended";
      case "taken":
        return "the znode already existed";
      default:
        return sessions.away(why);
    }
  },
};
