import { list, plural, pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import type { FactMessages } from "../../../api/presenter-interface.ts";
import { en as sessions } from "../../../zookeeper-based/presenter/en/explain-full.ts";
import type { RaceFact } from "../../explain/explanation-types.ts";

/** A row in the first partition's event table. Servers with the same event in the same millisecond share a row. */
export type Row =
  | { readonly kind: "crash" | "connects" | "fires" | "first" | "leads" | "learns" | "watches" }
  | { readonly kind: "late" | "reads"; readonly leader: number | null }
  | { readonly kind: "breaks"; readonly of: number; readonly dropped: number }
  /** The session of server `of` expired, which deleted `znodes` znodes. */
  | { readonly kind: "expires"; readonly of: number; readonly znodes: number };

/** The messages that every language must provide for `explain --full` and the tables of the znode-race protocol. */
export interface RaceFullMessages {
  readonly facts: FactMessages<RaceFact>;
  readonly decides: string;
  /** The lines that state the election rule. They are printed above the election table. */
  readonly above: (partitions: number) => readonly string[];
  readonly table: {
    readonly head: readonly string[];
    readonly row: (row: Row) => string;
    readonly nothing: string;
    readonly firstPartition: (path: string) => string;
    readonly allPartitions: (partitions: number) => string;
    readonly numbersHead: readonly string[];
    readonly numbers: Readonly<Record<"fired" | "held" | "tried" | "refused" | "messages" | "won" | "views", string>>;
  };
}

const watches = (n: number) => (n === 1 ? "1 watch" : `${n} watches`);

/** The English messages for `explain --full` and the tables of the znode-race protocol. */
export const en: RaceFullMessages = {
  facts: {
    ...sessions,
    leads({ leader, tried, partitions, led }) {
      const leadsText =
        partitions === 1 ? "leads" : `leads partition 1, and ${led} of ${partitions} partitions in total`;
      if (tried === 0) return `S${leader} ${leadsText}: its znode was never lost.`;
      if (tried === 1) return `S${leader} ${leadsText}: no other server tried to create the znode.`;
      return `S${leader} ${leadsText}: ${tried} servers raced for the znode, and its request reached ZooKeeper first. This is random, so another seed may give another winner.`;
    },
    nobody: ({ down }) =>
      down
        ? "There is no leader: every server is down."
        : "There is no leader: no running server that can reach ZooKeeper owns the znode.",
    herd({ fired, partitions, woken, before, after }) {
      const product =
        partitions === 1 ? "" : `, ${plural(partitions, "partition")} times ${plural(woken.length, "replica")}`;
      const again =
        before === after
          ? `; ZooKeeper then holds ${after} watches again`
          : `; ZooKeeper held ${before} watches before, and holds ${after} at the end`;
      return `Herd effect: ${watches(fired)} fired${product}, and woke ${servers(woken)}${again}.`;
    },
    race({ order, winner }) {
      if (order.length === 1)
        return `Only ${serversInOrder(order)} tried to create /partition-1/leader${winner === null ? ", and failed" : ", and succeeded"}.`;
      const won =
        winner === null
          ? "it already existed, so all got NodeExists"
          : `S${winner} was first, and the others got NodeExists and set a watch`;
      return `The race for /partition-1/leader: requests arrived in the order ${serversInOrder(order)}; ${won}.`;
    },
    "own-znode": ({ sid }) =>
      `S${sid} finds its own name in a znode left over from its earlier session, and so considers itself the leader.`,
    spread({ won, tried, refused }) {
      if (won.length === 0) return `Over all partitions, ${tried} create requests were sent, and all failed.`;
      const shares = won.map(([sid, partitions]) => `S${sid} won ${partitions}`);
      return `Over all partitions, ${tried} create requests were sent, and ${refused} of them failed; ${list(shares)}.`;
    },
    views({ first, last, ms, worst, partitions }) {
      const most = partitions === 1 || worst === ms ? "" : ` (up to ${worst} ms for other partitions)`;
      return `The replicas disagreed about the leader for ${ms} ms${most}: from when S${first} knew that it had won until S${last} read the znode.`;
    },
    load: ({ messages, held, replicas, partitions }) =>
      `The race took ${messages} messages. ZooKeeper holds ${watches(held)}, one for each of ${plural(replicas, "replica")}${partitions === 1 ? "" : ` of each of ${partitions} partitions`}.`,
    choice: () =>
      "ZooKeeper's own recipe for leader election avoids the herd effect: each client watches only the znode before its own. Curator's LeaderLatch does it that way (--protocol curator).",
    kafka: () =>
      "An early design of Kafka's replication let the replicas of each partition race like this. In the released design, one controller chooses the leaders of all partitions (--protocol kafka-controller). Today Kafka uses KRaft, without ZooKeeper.",
  },
  above: (partitions) => [
    "The server that creates the znode in ZooKeeper leads while its session lasts; all others watch the znode.",
    ...(partitions === 1 ? [] : [`Each of ${partitions} partitions has such a znode; the board shows the first one.`]),
  ],
  decides: "the first to create the znode",
  table: {
    head: ["after", "server", "what happens"],
    row(row) {
      switch (row.kind) {
        case "crash":
          return "crashes";
        case "connects":
          return "opens a session";
        case "breaks":
          return `connection of S${row.of} breaks: ${watches(row.dropped)} gone, session stays`;
        case "expires":
          if (row.znodes === 0) return `session of S${row.of} expires`;
          return `session of S${row.of} expires, its ${pluralForm(row.znodes, "znode is deleted", "znodes are deleted")}`;
        case "fires":
          return "watch fires";
        case "first":
          return "creates the znode";
        case "late":
          return row.leader === null ? "too late: NodeExists" : `too late: NodeExists, S${row.leader} has it`;
        case "leads":
          return "leads";
        case "reads":
          return row.leader === null ? "reads that there is no leader" : `reads that S${row.leader} leads`;
        case "learns":
          return "learns that its session has expired";
        case "watches":
          return "sets a watch";
      }
    },
    nothing: "Nothing changed.",
    firstPartition: (path) => `Partition 1: ${path}`,
    allPartitions: (partitions) => `All ${partitions} partitions`,
    numbersHead: ["count", ""],
    numbers: {
      fired: "watches fired",
      held: "watches held",
      tried: "creates tried",
      refused: "of them NodeExists",
      messages: "messages",
      won: "won by server",
      views: "views differed for up to",
    },
  },
};
