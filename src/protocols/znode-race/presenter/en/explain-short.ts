import { list, pluralForm, servers } from "../../../../locales/en/grammar.ts";
import { formatThousands } from "../../../../locales/shared/numbers.ts";
import type { ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { Absence } from "../../../zookeeper-based/explain/why-server-is-absent.ts";
import { en as sessions } from "../../../zookeeper-based/presenter/en/explain-short.ts";
import type { RaceFact } from "../../explain/explanation-types.ts";

/**
 * Why a server is not the leader. `late`: it lost the race. `before`: it is a former leader. `taken`: the znode already
 * existed.
 */
export type LossReason = Absence | "late" | "before" | "taken";

/** The messages that every language must provide for the short explanation of the znode-race protocol. */
export interface RaceShortMessages {
  readonly facts: ShortFactMessages<RaceFact>;
  readonly why: (why: LossReason) => string;
}

/** The English messages for the short explanation of the znode-race protocol. */
export const en: RaceShortMessages = {
  facts: {
    ...sessions.facts,
    leads({ leader, tried, partitions, led }) {
      const leadsText =
        partitions === 1 ? "leads" : `leads partition 1, and ${led} of ${partitions} partitions in total`;
      if (tried === 0) return `S${leader} ${leadsText}: its znode was never lost.`;
      if (tried === 1) return `S${leader} ${leadsText}: no other server tried to create the znode.`;
      return `S${leader} ${leadsText}: it was the first of ${formatThousands(tried)} servers that tried to create the leader's znode. This is random: another --seed may give another winner.`;
    },
    herd({ fired, partitions, woken }, isNew) {
      const many =
        partitions === 1 ? "" : `, one for each of ${partitions} partitions and each of ${woken.length} servers`;
      const name = isNew("herd") ? ": this is the herd effect" : "";
      return `${fired === 1 ? "1 watch fires" : `${formatThousands(fired)} watches fire at once`}${many}, and ${pluralForm(fired, "wakes", "wake")} ${servers(woken)}${fired === 1 ? "" : name}.`;
    },
    race({ order, winner }) {
      const late = order.filter((sid) => sid !== winner);
      if (winner === null)
        return `${servers(order)} ${pluralForm(order, "tries", "try")} to create the znode, which already exists.`;
      if (late.length === 0) return `S${winner} creates the znode.`;
      return `S${winner}'s request arrives first and creates the znode; ${servers(late)} ${pluralForm(late, "is", "are")} too late (NodeExists).`;
    },
    spread({ won, tried, refused }) {
      if (won.length === 0) return undefined;
      const shares = won.map(([sid, partitions]) => `S${sid} wins ${partitions}`);
      return `${formatThousands(refused)} of ${formatThousands(tried)} requests arrive too late: ${list(shares)}.`;
    },
    views: () => undefined,
    load: ({ messages, replicas, partitions }) =>
      partitions === 1
        ? undefined
        : `The race takes ${formatThousands(messages)} messages, and ${formatThousands(partitions * replicas)} new watches.`,
    choice: () =>
      "To avoid the herd effect, let each server watch only the one before it, as Curator does (--protocol curator).",
    kafka: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "late":
        return "lost the race";
      case "before":
        return "led before, until its session ended";
      case "taken":
        return "the znode already existed";
      default:
        return sessions.away(why);
    }
  },
};
