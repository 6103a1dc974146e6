import { type IgnorableField, zookeeperOnlyFields } from "../../../scenario/model/protocol-specific-fields.ts";

/** Scenario fields that apply only to ZooKeeper servers. Protocols that are clients of ZooKeeper ignore them. */
export const serverOnlySettings: readonly IgnorableField[] = [
  "zxid",
  "epoch",
  "log",
  "observer",
  ...zookeeperOnlyFields,
  "write",
  "wipe",
];
