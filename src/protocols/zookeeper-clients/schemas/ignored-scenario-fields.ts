import { type IgnorableField, zookeeperOnlyFields } from "../../../scenario/model/protocol-specific-fields.ts";

/**
 * Scenario fields that the Curator and znode-race protocols ignore. Their servers are only clients of ZooKeeper, and
 * store no data themselves.
 */
export const serverOnlySettings: readonly IgnorableField[] = [
  "zxid",
  "epoch",
  "log",
  "observer",
  ...zookeeperOnlyFields,
  "write",
  "wipe",
];
