import { type IgnorableField, zookeeperOnlyFields } from "../../core/scenario/model/protocol-specific-fields.ts";

/** Curator and znode-race ignore these fields, because their servers store no data themselves. */
export const serverOnlySettings: readonly IgnorableField[] = [
  "zxid",
  "epoch",
  "log",
  "observer",
  ...zookeeperOnlyFields,
  "write",
  "wipe",
];
