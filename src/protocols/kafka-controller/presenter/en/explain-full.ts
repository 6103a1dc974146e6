import { capitalize, list, plural, pluralForm, servers, serversInOrder } from "../../../../locales/en/grammar.ts";
import { en as tables } from "../../../../locales/en/tables.ts";
import type { FactMessages } from "../../../api/presenter.ts";
import type { Alike, KafkaFact, ReplicaState } from "../../explain/facts.ts";
import type { Selector } from "../../rules/model/selectors.ts";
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
  return ` In sync: ${serversInOrder(isrWas)} before, ${serversInOrder(isr)} now.`;
}

function changedText(fact: Changed): string {
  const { was, fromBefore, leader, replicas, reason, selector, epoch, partitions: which } = fact;
  const of = replicas === null ? "its replicas" : `its replicas ${serversInOrder(replicas)}`;
  const epochs = epoch === null ? "" : `, leader epoch ${epoch}`;
  const them = which.count > 1 ? `${partitions(which)}: ` : "";
  const before = `${them}ZooKeeper still names ${who(was)} as leader, from before the first step;`;
  const led = `${them}${them ? who(was) : capitalize(who(was))} led, now ${who(leader)}`;
  const change = fromBefore ? `${before} now ${who(leader)} leads` : led;
  const stays = fromBefore
    ? `${before} it is live and leads${epochs}`
    : `${them}${them ? who(leader) : capitalize(who(leader))} goes on leading${epochs}`;
  const by = selector === null || selector === "no-op" ? "" : ` (${classOf[selector]})`;
  const rules: Record<Changed["reason"], string> = {
    "in-sync": `${change}${epochs}: of ${of} the first that is live and in sync${by}.`,
    unclean: `${change}${epochs}: no in-sync replica is live, and unclean election is allowed, so the first of ${of} that is live leads, with what it has${by}.`,
    "no-isr-live": `${change}: no in-sync replica is live, and who is out of sync may not lead${by}. The last one in sync stays in the list; only it can bring the partition back.`,
    "no-replica-live": `${change}: none of ${of} is live${by}.`,
    "replica-gone": `${stays}; a replica that is gone leaves the in-sync ones.`,
    preferred: `${change}${epochs}: it is the first of ${of}, live and in sync${by}.`,
    reassigning: `${stays}; until the new replicas are in sync old and new ones hold it: ${replicas === null ? "both" : serversInOrder(replicas)}.`,
    reassigned:
      was === leader
        ? `${stays}${by}: all new replicas are in sync, and it is one of them. The old ones leave.`
        : `${change}${epochs}: all new replicas are in sync, and of ${replicas === null ? "them" : serversInOrder(replicas)} it is the first that is live${by}. The old ones leave.`,
    "shutting-down":
      was === leader
        ? `${stays}; the broker that shuts down is no longer in sync.`
        : `${change}${epochs}: of ${of} the first that is live, in sync and not shutting down${by}.`,
  };
  const still = fact.leaderStill
    ? ` ${capitalize(who(leader))} does not run, but its session has not expired yet: to ZooKeeper it is live.`
    : "";
  const { missing } = fact;
  const waits =
    missing.length === 0
      ? ""
      : ` ${servers(missing)} ${pluralForm(missing, "does", "do")} not run: the move cannot end before ${pluralForm(missing, "it is", "they are")} back and in sync.`;
  return rules[reason] + still + waits + replicasText(fact);
}

function keptText({ partitions: which, offline, selector, reason }: Extract<KafkaFact, { kind: "kept" }>): string {
  const [keep, have] = which.count === 1 ? ["keeps its leader", "has"] : ["keep their leader", "have"];
  const stays = offline ? `${have} no leader still` : keep;
  const why: Record<typeof reason, string> = {
    "leader-live": "it is live, so no election is held",
    "no-isr-live": "no in-sync replica is live",
    "no-replica-live": "no replica is live",
    "leads-already": "the preferred replica leads already",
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
  return `Controller S${by} tells the brokers by RPC, with controller epoch ${epoch}: ${list(parts)}.${underway ? " All of this is still on its way when the step ends." : ""}`;
}

function inSyncText({ partitions: which, by, joined, fell, isr }: Extract<KafkaFact, { kind: "inSync" }>): string {
  const changes = [
    ...(joined.length > 0 ? [`${servers(joined)} ${pluralForm(joined, "has", "have")} caught up`] : []),
    ...(fell.length > 0 ? [`${servers(fell)} ${pluralForm(fell, "has", "have")} not fetched for too long`] : []),
  ];
  return `${partitions(which)}: ${list(changes)}, so leader S${by} now counts ${serversInOrder(isr)} as in sync.`;
}

export const words: FactMessages<KafkaFact> = {
  wonRace: ({ sid, epoch, tried, ...end }) =>
    `S${sid} is the controller, epoch ${epoch}: of ${tried.length} that asked for /controller (${servers(tried)}) it was the first that ZooKeeper heard. ${standing(end)}`,
  alone: ({ sid, epoch, ...end }) =>
    `S${sid} is the controller, epoch ${epoch}: nobody else asked for /controller before it had it. ${standing(end)}`,
  stayed: ({ sid, epoch, ...end }) =>
    `S${sid} is still the controller, epoch ${epoch}: its session has lasted, and /controller with it. ${standing(end)}`,
  nobody: ({ up, ...end }) =>
    `There is no controller: ${up.length === 0 ? "no broker is up" : "no broker that is up has a session with ZooKeeper and /controller"}. ${standing(end)}`,
  step: ({ number: index, of, action }) => tables.step(index, of, action),
  before: ({ brokers: all, partitions: count, replicas }) =>
    `Brokers ${servers(all)} hold ${plural(count, "partition")} in ${plural(replicas, "replica")}. One of them, the controller, picks the partitions' leaders: the broker that has the ephemeral znode /controller in ZooKeeper. The others watch that znode.`,
  ended: ({ sid, how, ms, controller }) =>
    `${
      how === "expired"
        ? `After ${ms} ms the session of S${sid} expires: ZooKeeper has heard nothing of it for the session timeout.`
        : `S${sid} closes its session, after ${ms} ms.`
    } /brokers/ids/${sid} goes${controller ? ", and /controller with it" : ""}.`,
  woken: ({ woken, again, partitions: count, followers }) =>
    `${plural(woken, "watch", "watches")} on /controller ${pluralForm(woken, "fires", "fire")}, one a broker. If every follower watched the leader of its partition instead, ${followers} would have to be held for ${count === 1 ? "this partition" : `these ${count} partitions`}${count === 0 || count === 1000 ? "" : `, and ${Math.round((followers / count) * 1000)} for 1000`}; here it is ${woken}, however many partitions there are. The controller has others of its own: here one, on /brokers/ids; in Kafka also some on /admin and /brokers/topics, one a topic and, since 1.1, one a broker.${again > 0 ? ` A watch fires once: the brokers set it again, and ${plural(again, "watch", "watches")} ${pluralForm(again, "tells", "tell")} of the new /controller.` : ""}`,
  race: ({ tried, winner, epoch, ms }) =>
    `${servers(tried)} try to create /controller. ZooKeeper hears S${winner} first; the others find it there and watch it. ${ms} ms into the step S${winner} has raised /controller_epoch to ${epoch} and is the controller.`,
  unopposed: ({ sid, epoch, ms }) =>
    `S${sid} creates /controller before anybody else tries, raises /controller_epoch to ${epoch} and is the controller, ${ms} ms into the step.`,
  vacant: ({ ms }) => `For ${ms} ms nobody was the controller.`,
  stale: ({ sid, epoch, ms, step }) =>
    `S${sid} does not hear of it: it still takes itself for the controller, of epoch ${epoch}, ${ms !== null ? `for ${ms} ms` : step !== null ? `until step ${step}` : "to the end"}.`,
  resigned: ({ sid, epoch, reason }) =>
    reason === "epoch-raised"
      ? `S${sid} has /controller, but another has raised /controller_epoch since it read that: it gives up.`
      : `S${sid}, controller of epoch ${epoch}, is it no longer: ${reason === "shut-down" ? "it shuts down" : "it learns that its session has expired"}.`,
  changed: changedText,
  more: ({ partitions: count }) => `Likewise ${plural(count, "partition")} more.`,
  kept: keptText,
  told: toldText,
  fenced: ({ from, by, rpcs, epoch, current }) =>
    `${plural(rpcs, "RPC")} that S${from} sent as controller of epoch ${epoch} ${pluralForm(rpcs, "arrives", "arrive")}. ${servers(by)} ${pluralForm(by, "has", "have")} seen epoch ${current} and ${pluralForm(by, "refuses", "refuse")} (StaleControllerEpoch): ${epoch} < ${current}. Nothing changes.`,
  inSync: inSyncText,
  notWritten: () => "Nobody takes what clients write: no partition has a leader that is up.",
  written: ({ records, committed, partitions: count, twoLeaders, later = 0 }) => {
    const two =
      twoLeaders === 0
        ? ""
        : `, ${count === 1 ? "which has" : `${twoLeaders} of which ${pluralForm(twoLeaders, "has", "have")}`} two leaders, each with records of its own`;
    const fetched = "in-sync replicas have fetched";
    const done =
      committed === records
        ? records === 1
          ? `All ${fetched} it: it is committed.`
          : `All ${fetched} them: they are committed.`
        : committed === 0
          ? records === 1
            ? `Not all ${fetched} it: it is not committed.`
            : `Not all ${fetched} them: none is committed.`
          : `All ${fetched} ${committed} of them: ${pluralForm(committed, "that one is", "those are")} committed. The other ${records - committed === 1 ? "is" : `${records - committed} are`} not.`;
    const those = later < records - committed ? `${later} of them` : pluralForm(later, "it", "them");
    const after = later === 0 ? "" : ` A later step commits ${those}.`;
    return `${plural(records, "record")} ${pluralForm(records, "is", "are")} appended to ${plural(count, "partition")}${two}. ${done}${after}`;
  },
  uncommitted: ({ partitions: which, sid, kept, lost }) =>
    `${partitions(which)}: ${
      kept > 0 && lost > 0
        ? `of the records that were not committed S${sid} has ${kept}, which stay, and lacks ${lost}, which are lost`
        : kept > 0
          ? `${plural(kept, "record")} that ${pluralForm(kept, "was", "were")} not committed ${pluralForm(kept, "is", "are")} kept: S${sid} has ${pluralForm(kept, "it", "them")}, and leads`
          : `${plural(lost, "record")} that ${pluralForm(lost, "was", "were")} not committed ${pluralForm(lost, "is", "are")} lost: ${pluralForm(lost, "it was", "they were")} not on every in-sync replica`
    }.`,
  dataLoss: ({ partitions: which, sid, committedLost, lost }) =>
    `${partitions(which)}: S${sid} leads without having been in sync and lacks ${plural(committedLost, "committed record")}${lost > 0 ? ` and ${lost} not committed` : ""}${which.count > 1 ? " each" : ""}. They are lost, though clients were told that they were safe.`,
  truncated: ({ partitions: which, sid, records }) =>
    `${partitions(which)}: S${sid} cuts ${plural(records, "record")} off its log that its new leader does not have.`,
  registered: ({ sids: list }) =>
    list.length === 1
      ? `${servers(list)} registers in ZooKeeper, with an ephemeral znode under /brokers/ids.`
      : `${servers(list)} register in ZooKeeper, each with an ephemeral znode under /brokers/ids.`,
  "not-started": ({ sid }) =>
    `S${sid} starts before ZooKeeper has ended its earlier session, and finds /brokers/ids/${sid} taken: it cannot register, and its process ends. It stays down until something starts it once more, after that session has expired. So it is from Kafka 0.9 to 3.9; 0.8 waits, and tries again.`,
  left: ({ sid, remaining }) =>
    `S${sid} leaves in order: ${remaining === 0 ? "it leads nothing any more" : `three times, 5 s apart, it has asked for others to lead, and still leads ${plural(remaining, "partition")} of which no other replica is in sync`}.`,
  nothing: () => "Nothing changes for the controller or the partitions.",
  kraft: () =>
    "This is Kafka 0.8 to 3.9 with ZooKeeper. Since 3.3 a cluster can do without, and Kafka 4.0 has no ZooKeeper any more: controllers are a quorum of their own that elects its leader by Raft (KRaft), and the partitions' state is their log.",
  defaults: () =>
    "Unless set otherwise a session lasts 18000 ms here and replica.lag.time.max.ms is 30000, as since Kafka 2.5; before, they were 6000 and 10000, and a broker that fails was missed sooner. Unclean election is off by default since 0.11.",
  rebalance: () =>
    "Kafka gives leadership back by itself, too: since 0.8.2 it looks every 300 s, and elects the preferred replicas of a broker where others lead more than 10 % of them (auto.leader.rebalance.enable). The simulation does so only when it is told to.",
  epochs: () =>
    "Leader epochs are simplified: a change raises them by 1 here, and in Kafka by 1 for each of its steps. Since 2.3 a new controller takes a leader that is gone out of the in-sync replicas first, and then elects; a partition that moves gains 1 for each old replica that leaves, and keeps the order of the in-sync ones.",
  model: () =>
    "Simulated are a race as in Kafka up to 2.0 (create /controller, then raise /controller_epoch by version), logs that are cut by leader epoch, as since 0.11, and a new controller that takes replicas that are gone out of the in-sync ones, as since 2.3 (before that their leaders did, after replica.lag.time.max.ms). A follower that lags is out of sync after replica.lag.time.max.ms, in Kafka up to half as much later, for it looks only that often. The selectors are called as in 0.8 to 1.0; since 1.1 they are functions (PartitionLeaderElectionAlgorithms). The fifth, NoOpLeaderSelector, is a default that no election uses. A controller writes partitions only in the session that owns /controller, and only if their version is the one that it read. Left out are transactions, quotas, min.insync.replicas (while fewer are in sync, a leader refuses writes with acks=all), and what clients do when a write fails.",
};

export const tableWords: KafkaTableMessages = {
  race: ["broker", "asks after", "outcome"],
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
  more: (count) => `… and ${plural(count, "partition")} more`,
  counts: ["broker", "led before", "leads now"],
  watches: (deleted, created, held, ofController) =>
    `Watches on /controller that fired: ${deleted} when it went, ${created} when it was created; of those simulated ZooKeeper holds ${held}${ofController ? ", of which one is the controller's on /brokers/ids" : ""}.`,
  ended: (sid, ms, controller) =>
    `Session of S${sid} ended after ${ms} ms${controller ? ": /controller is gone" : ""}.`,
  fenced: (from, epoch, by, current) =>
    `Fenced: RPCs of S${from} with controller epoch ${epoch} refused by ${servers(by)}, who have seen ${current}.`,
  offline: (names) => `Offline: ${names}.`,
  lost: (committed, uncommitted) =>
    `Records lost: ${committed} committed${uncommitted > 0 ? `, ${uncommitted} not committed` : ""}.`,
  uncommitted: (kept, lost) => `Records not committed when a leader was replaced: ${kept} kept, ${lost} lost.`,
  written: (appended, committed) => `Records: ${appended} appended, ${committed} committed.`,
};

export const decides =
  "the first to create /controller; it makes each partition's first live in-sync replica its leader (0.8 to 3.9, with ZooKeeper)";
export const office = "controller";
