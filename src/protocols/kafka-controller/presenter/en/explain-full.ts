import { capitalize, list, plural, pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import { en as tables } from "../../../../locales/en/tables.ts";
import type { FactMessages } from "../../../api/presenter-interface.ts";
import type { Selector } from "../../algorithm/model/partition-leader-selectors.ts";
import type { Alike, KafkaFact, ReplicaState } from "../../explain/explanation-types.ts";
import type { KafkaTableMessages } from "./table-messages.ts";

const partitions = ({ count, names }: Alike) =>
  count <= names.length ? list(names) : `${count} partitions (${names.join(", ")} …)`;
const who = (leader: number | null) => (leader === null ? "nobody" : `S${leader}`);

/** The class name of each leader selector in Kafka 0.8 to 1.0. */
export const classOf: Record<Selector, string> = {
  offline: "OfflinePartitionLeaderSelector",
  reassigned: "ReassignedPartitionLeaderSelector",
  "preferred-replica": "PreferredReplicaPartitionLeaderSelector",
  "controlled-shutdown": "ControlledShutdownLeaderSelector",
  "no-op": "NoOpLeaderSelector",
};

function standing({ partitions: all, offline, lost }: ReplicaState): string {
  const led =
    offline === 0
      ? all === 1
        ? "The partition has a leader."
        : `All ${all} partitions have a leader.`
      : `${offline} of ${plural(all, "partition")} ${pluralForm(offline, "has", "have")} no leader.`;
  return lost === 0 ? led : `${led} ${plural(lost, "committed record")} ${pluralForm(lost, "is", "are")} lost.`;
}

type Changed = Extract<KafkaFact, { kind: "changed" }>;

/** Returns a sentence with the in-sync replicas before and after a change, or "" if they are unchanged. */
function replicasText({ isr, isrWas }: Changed): string {
  if (isr.length === 0 || String(isr) === String(isrWas)) return "";
  return ` The in-sync replicas were ${serversInOrder(isrWas)}, and are now ${serversInOrder(isr)}.`;
}

function changedText(fact: Changed): string {
  const { was, fromBefore, leader, replicas, reason, selector, epoch, partitions: which } = fact;
  const replicaList = replicas === null ? "its replicas" : `its replicas ${serversInOrder(replicas)}`;
  const epochs = epoch === null ? "" : `, leader epoch ${epoch}`;
  const them = which.count > 1 ? `${partitions(which)}: ` : "";
  const before = `${them}ZooKeeper still lists ${who(was)} as the leader, from before the first step;`;
  const led = `${them}${them ? who(was) : capitalize(who(was))} led, now ${who(leader)}`;
  const change = fromBefore ? `${before} now ${who(leader)} leads` : led;
  const stays = fromBefore
    ? `${before} it is live and leads${epochs}`
    : `${them}${them ? who(leader) : capitalize(who(leader))} remains the leader${epochs}`;
  const by = selector === null || selector === "no-op" ? "" : ` (${classOf[selector]})`;
  const rules: Record<Changed["reason"], string> = {
    "in-sync": `${change}${epochs}: it is the first of ${replicaList} that is live and in sync${by}.`,
    unclean: `${change}${epochs}: no in-sync replica is live, and unclean election is allowed. So the first live broker among ${replicaList} leads, and keeps only its own records${by}.`,
    "no-isr-live": `${change}: no in-sync replica is live, and out-of-sync replicas may not lead${by}. The last in-sync replica stays in the in-sync list, and only it can bring the partition back.`,
    "no-replica-live": `${change}: none of ${replicaList} is live${by}.`,
    "replica-gone": `${stays}; a failed replica is removed from the in-sync replicas.`,
    preferred: `${change}${epochs}: it is the first of ${replicaList}, and it is live and in sync${by}.`,
    reassigning: `${stays}; the old and new replicas both hold the partition until the new ones are in sync${replicas === null ? "" : `: ${serversInOrder(replicas)}`}.`,
    reassigned:
      was === leader
        ? `${stays}${by}: all new replicas are in sync, and the leader is one of them. The old replicas are removed.`
        : `${change}${epochs}: all new replicas are in sync, and it is the first of ${replicas === null ? "them" : serversInOrder(replicas)} that is live${by}. The old replicas are removed.`,
    "shutting-down":
      was === leader
        ? `${stays}; the broker that shuts down is no longer in sync.`
        : `${change}${epochs}: it is the first of ${replicaList} that is live, in sync and not shutting down${by}.`,
  };
  const still = fact.leaderStill
    ? ` ${capitalize(who(leader))} is not running, but its session has not expired yet, so it still counts as live.`
    : "";
  const { missing } = fact;
  const waits =
    missing.length === 0
      ? ""
      : ` ${servers(missing)} ${pluralForm(missing, "is", "are")} not running: the reassignment cannot finish until ${pluralForm(missing, "it is", "they are")} back and in sync.`;
  return rules[reason] + still + waits + replicasText(fact);
}

function keptText({ partitions: which, offline, selector, reason }: Extract<KafkaFact, { kind: "kept" }>): string {
  const [keep, have] = which.count === 1 ? ["keeps its leader", "has"] : ["keep their leader", "have"];
  const stays = offline ? `still ${have} no leader` : keep;
  const why: Record<typeof reason, string> = {
    "leader-live": "the leader is live, so no election is held",
    "no-isr-live": "no in-sync replica is live",
    "no-replica-live": "no replica is live",
    "leads-already": "the preferred replica is already the leader",
    "not-live": "the preferred replica is not live",
    "not-in-sync": "the preferred replica is not in sync",
    "no-target-in-sync": "no new replica is live and in sync",
    "no-other-in-sync": "no other replica is live and in sync",
  };
  return `${partitions(which)} ${stays}: ${why[reason]}${reason === "leader-live" ? "" : ` (${classOf[selector]})`}.`;
}

function toldText(fact: Extract<KafkaFact, { kind: "told" }>): string {
  const { by, epoch, leaderAndIsr, updateMetadata, stopReplica, underway } = fact;
  const parts = [
    ...(leaderAndIsr.length > 0 ? [`LeaderAndIsr to ${serversInOrder(leaderAndIsr)}`] : []),
    ...(updateMetadata.length > 0 ? [`UpdateMetadata to ${serversInOrder(updateMetadata)}`] : []),
    ...(stopReplica.length > 0 ? [`StopReplica to ${serversInOrder(stopReplica)}`] : []),
  ];
  return `Controller S${by} sends RPCs with controller epoch ${epoch}: ${list(parts)}.${underway ? " They are still in transit when the step ends." : ""}`;
}

function inSyncText({ partitions: which, by, joined, fell, isr }: Extract<KafkaFact, { kind: "inSync" }>): string {
  const changes = [
    ...(joined.length > 0 ? [`${servers(joined)} ${pluralForm(joined, "has", "have")} caught up`] : []),
    ...(fell.length > 0
      ? [`${servers(fell)} ${pluralForm(fell, "has", "have")} not fetched records for too long`]
      : []),
  ];
  return `${partitions(which)}: ${list(changes)}, so leader S${by} now counts ${serversInOrder(isr)} as in sync.`;
}

export const words: FactMessages<KafkaFact> = {
  wonRace: ({ sid, epoch, tried, ...end }) =>
    `S${sid} is the controller, epoch ${epoch}: ${tried.length} brokers tried to create /controller (${servers(tried)}), and its request reached ZooKeeper first. ${standing(end)}`,
  alone: ({ sid, epoch, ...end }) =>
    `S${sid} is the controller, epoch ${epoch}: it created /controller before any other broker tried. ${standing(end)}`,
  stayed: ({ sid, epoch, ...end }) =>
    `S${sid} is still the controller, epoch ${epoch}: its session has not expired, so it still owns /controller. ${standing(end)}`,
  nobody: ({ up, ...end }) =>
    `There is no controller: ${up.length === 0 ? "no broker is up" : "no running broker has a ZooKeeper session that owns /controller"}. ${standing(end)}`,
  step: ({ number: index, of: replicaList, action }) => tables.step(index, replicaList, action),
  before: ({ brokers: all, partitions: count, replicas }) =>
    `Brokers ${servers(all)} hold ${plural(count, "partition")}, with ${plural(replicas, "replica")} in total. The broker that owns the ephemeral znode /controller in ZooKeeper is the controller, and picks the partitions' leaders. The others watch that znode.`,
  ended: ({ sid, how, ms, controller }) =>
    `${
      how === "expired"
        ? `After ${ms} ms the session of S${sid} expires: ZooKeeper has not heard from it within the session timeout.`
        : `S${sid} closes its session, after ${ms} ms.`
    } /brokers/ids/${sid} ${controller ? "and /controller are" : "is"} deleted.`,
  woken: ({ woken, again, partitions: count, followers }) =>
    `ZooKeeper notifies the ${plural(woken, "broker")} watching /controller. The number of these watches does not depend on the number of partitions. If every follower watched its partition's leader instead, ZooKeeper would need ${plural(followers, "watch", "watches")} for ${count === 1 ? "this partition" : `these ${count} partitions`}${count === 0 || count === 1000 ? "" : `, and ${Math.round((followers / count) * 1000)} for 1000 partitions`}. The controller also watches /brokers/ids. A real controller also watches /admin, /brokers/topics, each topic and, since Kafka 1.1, each broker.${again > 0 ? ` A watch fires only once, so the brokers set it again, and ${plural(again, "watch", "watches")} ${pluralForm(again, "reports", "report")} the new /controller.` : ""}`,
  race: ({ tried, winner, epoch, ms }) =>
    `${servers(tried)} try to create /controller. S${winner}'s request arrives first; the others find that the znode exists and watch it. ${ms} ms into the step, S${winner} has raised /controller_epoch to ${epoch} and is the controller.`,
  unopposed: ({ sid, epoch, ms }) =>
    `S${sid} creates /controller before any other broker tries, raises /controller_epoch to ${epoch} and is the controller, ${ms} ms into the step.`,
  vacant: ({ ms }) => `There was no controller for ${ms} ms.`,
  stale: ({ sid, epoch, ms, step }) =>
    `S${sid} does not know this: it still considers itself the controller of epoch ${epoch}, ${ms !== null ? `for ${ms} ms` : step !== null ? `until step ${step}` : "to the end"}.`,
  resigned: ({ sid, epoch, reason }) =>
    reason === "epoch-raised"
      ? `S${sid} owns /controller, but gives it up: another broker has raised /controller_epoch since S${sid} read it.`
      : `S${sid} is no longer the controller of epoch ${epoch}: ${reason === "shut-down" ? "it shuts down" : "it learns that its session has expired"}.`,
  changed: changedText,
  more: ({ partitions: count }) => `The same applies to ${plural(count, "more partition")}.`,
  kept: keptText,
  told: toldText,
  fenced: ({ from, by, rpcs, epoch, current }) =>
    `${plural(rpcs, "RPC")} that S${from} sent as controller of epoch ${epoch} ${pluralForm(rpcs, "arrives", "arrive")}. ${servers(by)} ${pluralForm(by, "has", "have")} already seen the newer epoch ${current} and ${pluralForm(by, "refuses", "refuse")} ${pluralForm(rpcs, "it", "them")} (StaleControllerEpoch). Nothing changes.`,
  inSync: inSyncText,
  notWritten: () => "Client writes are not accepted: no partition has a running leader.",
  written: ({ records, committed, partitions: count, twoLeaders, later = 0 }) => {
    const two =
      twoLeaders === 0
        ? ""
        : `, ${count === 1 ? "which has" : `${twoLeaders} of which ${pluralForm(twoLeaders, "has", "have")}`} two leaders, each with its own records`;
    const done =
      committed === records
        ? records === 1
          ? `All in-sync replicas have fetched the record, so it is committed.`
          : `All in-sync replicas have fetched the records, so they are committed.`
        : committed === 0
          ? records === 1
            ? `Not all in-sync replicas have fetched the record, so it is not committed.`
            : `Not all in-sync replicas have fetched the records, so none is committed.`
          : `All in-sync replicas have fetched ${committed} of the records, so ${pluralForm(committed, "that one is", "those are")} committed. The other ${records - committed === 1 ? "is" : `${records - committed} are`} not.`;
    const those = later < records - committed ? `${later} of them` : pluralForm(later, "it", "them");
    const after = later === 0 ? "" : ` A later step commits ${those}.`;
    return `${plural(records, "record")} ${pluralForm(records, "is", "are")} appended to ${plural(count, "partition")}${two}. ${done}${after}`;
  },
  uncommitted: ({ partitions: which, sid, kept, lost }) =>
    `${partitions(which)}: ${
      kept > 0 && lost > 0
        ? `S${sid} has ${kept} of the uncommitted records, which are kept, and lacks ${lost}, which are lost`
        : kept > 0
          ? `${plural(kept, "uncommitted record")} ${pluralForm(kept, "is", "are")} kept: the new leader S${sid} has ${pluralForm(kept, "it", "them")}`
          : `${plural(lost, "uncommitted record")} ${pluralForm(lost, "is", "are")} lost: ${pluralForm(lost, "it was", "they were")} not on every in-sync replica`
    }.`,
  dataLoss: ({ partitions: which, sid, committedLost, lost }) =>
    `${partitions(which)}: S${sid} became leader while out of sync, and lacks ${plural(committedLost, "committed record")}${lost > 0 ? ` and ${lost} uncommitted` : ""}${which.count > 1 ? " each" : ""}. They are lost, although they had been acknowledged to clients.`,
  truncated: ({ partitions: which, sid, records }) =>
    `${partitions(which)}: S${sid} truncates its log, removing ${plural(records, "record")} that its new leader does not have.`,
  registered: ({ sids: list }) =>
    list.length === 1
      ? `${servers(list)} registers in ZooKeeper, with an ephemeral znode under /brokers/ids.`
      : `${servers(list)} register in ZooKeeper, each with an ephemeral znode under /brokers/ids.`,
  "not-started": ({ sid }) =>
    `S${sid} starts before its previous session has expired, so /brokers/ids/${sid} still exists. It cannot register, and its process exits. It stays down until it is started again after that session has expired. This applies to Kafka 0.9 to 3.9; 0.8 waits and retries.`,
  left: ({ sid, remaining }) =>
    `S${sid} completes its controlled shutdown: ${remaining === 0 ? "it no longer leads any partition" : `it asked three times, 5 s apart, for its leaderships to be moved, but still leads ${plural(remaining, "partition")} with no other in-sync replica`}.`,
  nothing: () => "Nothing changes for the controller or the partitions.",
  kraft: () =>
    "This is Kafka 0.8 to 3.9 with ZooKeeper. Since 3.3 a cluster can run without ZooKeeper, and Kafka 4.0 no longer supports it. Instead, the controllers form their own quorum, elect a leader with Raft (KRaft), and store the partitions' state in their log.",
  defaults: () =>
    "The default session timeout here is 18000 ms and replica.lag.time.max.ms is 30000, as in Kafka 2.5 and later. Earlier versions used 6000 and 10000, and so detected a failed broker sooner. Unclean election has been off by default since 0.11.",
  rebalance: () =>
    "Kafka also restores preferred leaders automatically (auto.leader.rebalance.enable). Since 0.8.2 it checks every 300 s, and holds an election if a broker has lost the leadership of more than 10 % of its preferred partitions. The simulation does so only on a command.",
  epochs: () =>
    "Leader epochs are simplified: here each change adds 1, but Kafka adds 1 for each step of a change. Since Kafka 2.3, a new controller first removes a failed leader from the in-sync replicas, and then elects another. A reassignment adds 1 for each old replica that is removed, and keeps the order of the in-sync replicas.",
  model: () =>
    "The race is simulated as in Kafka up to 2.0: create /controller, then raise /controller_epoch with a version check. Logs are truncated by leader epoch, as in 0.11 and later. A new controller removes failed replicas from the in-sync replicas, as in 2.3 and later; before that, the partition leaders did so after replica.lag.time.max.ms. A lagging follower is out of sync after replica.lag.time.max.ms. Real Kafka checks at intervals of half that time, so it can notice up to one interval later. The selector names are those of Kafka 0.8 to 1.0; since 1.1 the selectors are functions (PartitionLeaderElectionAlgorithms). The fifth, NoOpLeaderSelector, is a default that no election uses. A controller writes partitions only in the session that owns /controller, and only if their version is unchanged since it read them. Not simulated: transactions, quotas, min.insync.replicas (with fewer in-sync replicas, a leader refuses writes with acks=all), and what clients do when a write fails.",
};

export const tableWords: KafkaTableMessages = {
  race: ["broker", "tries after", "outcome"],
  won: (epoch) => `creates it, controller epoch ${epoch}`,
  late: (winner) => (winner === null ? "too late" : `too late, S${winner} has it`),
  cut: "no answer",
  raceTitle: "Race for /controller",
  partitionsTitle: "Partitions",
  partitions: ["partition", "replicas", "in sync", "leader", "why"],
  nobody: "none",
  why: {
    "in-sync": "first live in sync",
    unclean: "unclean, first live",
    "no-isr-live": "none in sync is live",
    "no-replica-live": "no replica is live",
    "replica-gone": "replica gone",
    preferred: "first replica",
    reassigning: "new replicas join",
    reassigned: "new replicas in sync",
    "shutting-down": "broker shuts down",
  },
  selectors: {
    offline: "offline",
    reassigned: "reassigned",
    "preferred-replica": "preferred",
    "controlled-shutdown": "shutdown",
    "no-op": "no-op",
  },
  by: (selector, why) => (selector === "no-op" ? why : `${tableWords.selectors[selector]}: ${why}`),
  reasons: (reasons) => reasons.join("; "),
  keeps: "keeps its leader",
  caughtUp: "replicas caught up",
  lagged: "replicas fell behind",
  more: (count) => `… and ${plural(count, "more partition")}`,
  counts: ["broker", "led before", "leads now"],
  watches: (deleted, created, held, ofController) =>
    `Deleting /controller triggered ${plural(deleted, "watch", "watches")}, and creating it triggered ${created}. ZooKeeper now holds ${held} of the simulated watches${ofController ? ", including the controller's on /brokers/ids" : ""}.`,
  ended: (sid, ms, controller) =>
    `Session of S${sid} ended after ${ms} ms${controller ? ": /controller is gone" : ""}.`,
  fenced: (from, epoch, by, current) =>
    `Fenced: ${servers(by)} refused the RPCs of S${from}, because its controller epoch ${epoch} is older than epoch ${current}.`,
  offline: (names) => `Offline: ${names}.`,
  lost: (committed, uncommitted) =>
    `Records lost: ${committed} committed${uncommitted > 0 ? `, ${uncommitted} not committed` : ""}.`,
  uncommitted: (kept, lost) => `Records not committed when a leader was replaced: ${kept} kept, ${lost} lost.`,
  written: (appended, committed) => `Records: ${appended} appended, ${committed} committed.`,
};

export const decides =
  "the first to create /controller; it makes each partition's first live in-sync replica its leader (0.8 to 3.9, with ZooKeeper)";
export const office = "controller";
