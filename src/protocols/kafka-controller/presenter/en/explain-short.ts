import { list, plural, pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import { orderedLabel } from "../../../../locales/shared/lists.ts";
import { formatThousands } from "../../../../locales/shared/numbers.ts";
import type { StepAction } from "../../../../trace/format/events.ts";
import type { ShortFactMessages } from "../../../api/presenter-interface.ts";
import type { Absence as Away } from "../../../zookeeper-based/explain/why-server-is-absent.ts";
import { en as sessions } from "../../../zookeeper-based/presenter/en/explain-short.ts";
import type { Alike, KafkaFact, ReplicaState } from "../../explain/explanation-types.ts";
import { words } from "./explain-full.ts";

/**
 * Why a broker is not the controller. `late`: it lost the race. `taken`: /controller already existed. `before`: it is a
 * former controller. `back`: it was down during the election.
 */
export type LossReason = Away | "late" | "taken" | "before" | "back";

/** The messages of Kafka's short explanation and election table. Every language must provide them. */
export interface KafkaShortMessages {
  readonly facts: ShortFactMessages<KafkaFact>;
  readonly why: (why: LossReason) => string;
  /** Describes a step's command as a clause. Returns undefined if the step has no command. */
  readonly command: (action: StepAction) => string | undefined;
  /**
   * Returns the row label in the election table for a scenario step's command. Returns undefined if the step has no
   * command.
   */
  readonly label: (action: StepAction) => string | undefined;
  /** The lines that state the election rule. They are printed above the election table. */
  readonly above: (withEpochs: boolean) => readonly string[];
  /** Heading of the table of partition leaders. */
  readonly partitionLeaders: string;
  readonly partitionsLed: (count: number) => string;
  /** Cell text with a partition's leader and in-sync replicas. */
  readonly partition: (leader: number | null, inSync: readonly number[]) => string;
}

const partitions = ({ count, names }: Alike) =>
  count <= names.length ? list(names) : `${count} partitions (${names.join(", ")} …)`;

function standing({ partitions: all, offline, lost }: ReplicaState): string {
  const led =
    offline > 0
      ? ` ${offline} of ${plural(all, "partition")} ${pluralForm(offline, "has", "have")} no leader.`
      : all === 1
        ? " The partition has a leader."
        : ` ${all === 2 ? "Both" : `All ${all}`} partitions have a leader.`;
  return lost === 0 ? led : `${led} ${plural(lost, "committed record")} ${pluralForm(lost, "is", "are")} lost.`;
}

type Changed = Extract<KafkaFact, { kind: "changed" }>;

/** Describes a partition's new leader. The selection rule is explained only the first time it applies. */
function changedText(fact: Changed, isNew: (rule: string) => boolean): string {
  const { partitions: which, was, fromBefore, leader, replicas, reason } = fact;
  const instead = was === null ? "" : ` instead of S${was}`;
  const led =
    leader === null
      ? "there is no leader now"
      : was === leader
        ? `S${leader} ${fromBefore ? "leads, as previously stored in ZooKeeper" : "still leads"}`
        : `S${leader} leads${instead}`;
  const change = `${partitions(which)}: ${led}`;
  if (!isNew(`changed ${reason}`)) return `${change}.`;
  const replicaList = replicas === null ? "the replicas" : `its replicas ${serversInOrder(replicas)}`;
  const rules: Record<Changed["reason"], string> = {
    "in-sync": `, the first of ${replicaList} that is live and in sync`,
    unclean: `, the first of ${replicaList} that is live: no in-sync replica is live, and unclean election is allowed`,
    "no-isr-live": ": no in-sync replica is live, and out-of-sync replicas may not lead",
    "no-replica-live": `: none of ${replicaList} is live`,
    "replica-gone": "; the failed replica is no longer in sync",
    preferred: `, the preferred one: the first of ${replicaList}`,
    reassigning: " until the new replicas are in sync",
    reassigned:
      was === leader
        ? "; the old replicas are removed"
        : ": the new replicas are in sync, and the old ones are removed",
    "shutting-down":
      was === leader
        ? "; the broker that shuts down is no longer in sync"
        : `, the first of ${replicaList} that is in sync and not shutting down`,
  };
  return `${change}${rules[reason]}.`;
}

function commandText({ command }: StepAction): string | undefined {
  const given = (command ?? {}) as Readonly<Record<string, unknown>>;
  if (Array.isArray(given["shut-down"])) {
    const sids = given["shut-down"] as number[];
    return `${servers(sids)} ${pluralForm(sids, "shuts", "shut")} down cleanly`;
  }
  if (given["preferred-election"]) return "an election is requested for each partition's preferred (first) replica";
  if (!given["reassign"]) return undefined;
  const moves = Object.entries(given["reassign"] as Readonly<Record<string, readonly number[]>>);
  return list(moves.map(([name, sids]) => `partition ${name} is reassigned to ${list(sids.map((sid) => `S${sid}`))}`));
}

/** The English messages of Kafka's short explanation. */
export const en: KafkaShortMessages = {
  command: commandText,
  label: (action) => {
    const { "preferred-election": preferred, reassign } = (action.command ?? {}) as Readonly<Record<string, unknown>>;
    if (preferred) return "preferred election";
    return reassign ? `reassign ${Object.keys(reassign).join(", ")}` : commandText(action);
  },
  above: (withEpochs) => [
    "The controller owns the znode /controller in ZooKeeper; all others watch it.",
    "It picks the first live in-sync replica as each partition's leader.",
    ...(withEpochs ? ["Each new controller has a higher epoch, and brokers reject any lower epoch."] : []),
  ],
  partitionLeaders: "Partition leaders",
  partitionsLed: (count) => `How many of the ${count} partitions each broker leads`,
  partition: (leader, inSync) =>
    `${leader === null ? "nobody" : `S${leader}`}${inSync.length === 0 ? "" : ` (in sync: ${orderedLabel(inSync)})`}`,
  facts: {
    step: ({ action }) => sessions.step(action, commandText(action)),
    wonRace: ({ sid, tried, ...end }) =>
      `S${sid} is the controller: it was the first of ${servers(tried)} to create /controller.${standing(end)}`,
    alone: ({ sid, ...end }) =>
      `S${sid} is the controller: it created /controller before any other broker tried.${standing(end)}`,
    stayed: ({ sid, ...end }) =>
      `S${sid} stays the controller: its session is alive, so it keeps /controller.${standing(end)}`,
    before: () =>
      "The controller is the broker that owns the znode /controller in ZooKeeper; it picks the leader of each partition.",
    ended({ sid, how, ms, controller }, isNew) {
      const gone = controller ? ", and /controller is deleted" : "";
      if (how === "closed") return `S${sid} closes its session${gone}.`;
      return isNew("session")
        ? `ZooKeeper does not notice a failure at once: S${sid}'s session expires after ${formatThousands(ms)} ms${gone}.`
        : `After ${formatThousands(ms)} ms S${sid}'s session expires${gone}.`;
    },
    woken: ({ woken, followers, partitions: count }, isNew) =>
      isNew("woken") && count > 100
        ? `ZooKeeper notifies the ${plural(woken, "broker")} watching /controller. If each replica watched its partition's leader, there would be ${formatThousands(followers)} watches. The controller avoids this herd effect.`
        : undefined,
    race: ({ tried, winner, epoch }) =>
      `${servers(tried)} try to create /controller; S${winner} is first, and becomes the controller in epoch ${epoch}.`,
    unopposed: ({ sid, epoch }) => `S${sid} creates /controller, and is the controller of epoch ${epoch}.`,
    vacant: ({ ms }) => `There was no controller for ${formatThousands(ms)} ms.`,
    stale: ({ sid, ms, step }) =>
      `S${sid} does not know this, and considers itself the controller ${ms !== null ? `for ${formatThousands(ms)} ms` : step !== null ? `until step ${step}` : "to the end"}.`,
    resigned: ({ sid, reason }) =>
      reason === "session-expired"
        ? `S${sid} learns that its session has expired: it is no longer the controller.`
        : reason === "shut-down"
          ? undefined
          : `S${sid} owns /controller, but gives it up: another broker has raised the epoch.`,
    changed: changedText,
    kept: () => undefined,
    told: ({ by, underway }) =>
      underway ? `S${by}'s messages to the brokers are still in transit when the next step begins.` : undefined,
    fenced: ({ from, by, rpcs, epoch, current }) =>
      `${plural(rpcs, "message")} that S${from} sent as controller of epoch ${epoch} ${pluralForm(rpcs, "arrives", "arrive")} only now. ${servers(by)} ${pluralForm(by, "knows", "know")} the newer epoch ${current}, and ${pluralForm(by, "refuses", "refuse")} ${pluralForm(rpcs, "it", "them")}.`,
    inSync: ({ joined, fell }) => {
      const parts = [
        ...(joined.length > 0 ? [`${servers(joined)} ${pluralForm(joined, "is", "are")} in sync now`] : []),
        ...(fell.length > 0 ? [`${servers(fell)} ${pluralForm(fell, "is", "are")} no longer in sync`] : []),
      ];
      return `${parts.join(", and ")}.`;
    },
    notWritten: words.notWritten,
    written: (fact) =>
      fact.committed === fact.records && fact.twoLeaders === 0
        ? `${plural(fact.records, "record")} ${pluralForm(fact.records, "is", "are")} committed: every in-sync replica has ${pluralForm(fact.records, "it", "them")}.`
        : words.written(fact),
    dataLoss: ({ partitions: which, sid, committedLost, lost }) =>
      `${partitions(which)}: S${sid} lacks ${plural(committedLost, "committed record")}${lost > 0 ? ` and ${lost} uncommitted` : ""}${which.count > 1 ? " each" : ""}. They are lost, although they had been acknowledged to clients.`,
    truncated: ({ sid, records }) => `S${sid} deletes ${plural(records, "record")} that its new leader does not have.`,
    registered: () => undefined,
    "not-started": ({ sid }) =>
      `S${sid} starts too soon: its previous session still owns its znode, so it cannot register, and its process exits. It must be started again after that session has expired.`,
    left: ({ remaining }) =>
      remaining === 0
        ? undefined
        : `After three shutdown attempts, the broker still leads ${plural(remaining, "partition")} that no other broker can lead.`,
    kraft: () => "Kafka 4.0 no longer uses ZooKeeper: its controllers elect a leader with Raft (KRaft).",
    defaults: () => undefined,
    rebalance: ({ asked }, isNew) =>
      asked && isNew("rebalance")
        ? "Kafka also holds such elections automatically: it checks every 300 s (auto.leader.rebalance.enable). The simulation does not."
        : undefined,
    epochs: () => undefined,
    model: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "late":
        return "lost the race";
      case "taken":
        return "arrived when /controller already existed";
      case "before":
        return "was the controller until its session ended";
      case "back":
        return "down during the election; restarted since";
      default:
        return sessions.away(why);
    }
  },
};
