// The `logs` folder of a Kafka installation whose broker and standalone ZooKeeper both write to server.log.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const hourMs = 3_600_000;
const partitions = Array.from({ length: 50 }, (_, number) => `__consumer_offsets-${number}`);
const zooKeeper = "org.apache.zookeeper.server";

/** Each function returns the entries of one hour, as [seconds, level, message, logger]. */
const logs = {
  "server.log": (hour) => [
    ...(hour === 0 ? startEntries : []),
    [5, "INFO", `Creating new log file: log.${(hour * 40 + 1).toString(16)}`, `${zooKeeper}.persistence.FileTxnLog`],
    ...partitions.map((name, at) => [
      60 + at,
      "INFO",
      `[GroupMetadataManager brokerId=0] Finished loading offsets and group metadata from ${name} in ${at} milliseconds.`,
      "kafka.coordinator.group.GroupMetadataManager",
    ]),
  ],
  "controller.log": () =>
    Array.from({ length: 12 }, (_, turn) =>
      [
        ["INFO", "Processing automatic preferred replica leader election"],
        ["TRACE", "Checking need to trigger auto leader balancing"],
        [
          "DEBUG",
          `Preferred replicas by broker Map(0 -> Map(${partitions.map((one) => `${one} -> Vector(0)`).join(", ")}))`,
        ],
        ["DEBUG", "Topics not in preferred replica for broker 0 Map()"],
        ["TRACE", "Leader imbalance ratio for broker 0 is 0.0"],
      ].map(([level, text]) => [turn * 300, level, `[Controller id=0] ${text}`, "kafka.controller.KafkaController"]),
    ).flat(),
  "state-change.log": (hour) =>
    partitions.flatMap((name, at) =>
      [
        `[Controller id=0 epoch=1] Changed partition ${name} from OfflinePartition to OnlinePartition with state LeaderAndIsr(leader=0, leaderEpoch=${hour}, isr=List(0), zkVersion=${hour})`,
        `[Broker id=0] Completed LeaderAndIsr request correlationId ${hour} from controller 0 epoch 1 for the become-leader transition for partition ${name}`,
      ].map((text) => [60 + at, "TRACE", text, "state.change.logger"]),
    ),
};

const startEntries = [
  [0, "INFO", "Reading configuration from: config/zookeeper.properties", `${zooKeeper}.quorum.QuorumPeerConfig`],
  [
    0,
    "WARN",
    "Either no config or no quorum defined in config, running in standalone mode",
    `${zooKeeper}.quorum.QuorumPeerMain`,
  ],
  [1, "INFO", "binding to port 0.0.0.0/0.0.0.0:2181", `${zooKeeper}.NIOServerCnxnFactory`],
];

export function writeKafkaFolder(folder, hours) {
  mkdirSync(folder);
  for (let hour = 0; hour < hours; hour++) {
    const timeAt = (seconds) => new Date(Date.UTC(2026, 0, 1) + hour * hourMs + seconds * 1000).toISOString();
    const suffix = hour === hours - 1 ? "" : `.${timeAt(0).slice(0, 13).replace("T", "-")}`;
    for (const [name, listEntries] of Object.entries(logs)) {
      const lines = listEntries(hour).map(([seconds, level, message, logger]) => {
        const time = timeAt(seconds).replace("T", " ").replace(".", ",").slice(0, -1);
        return `[${time}] ${level} ${message} (${logger})\n`;
      });
      writeFileSync(join(folder, name + suffix), lines.join(""));
    }
  }
}
