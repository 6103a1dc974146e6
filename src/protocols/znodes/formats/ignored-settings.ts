import { type IgnorableField, zookeeperOnlyFields } from "../../../scenario/model/protocol-extension.ts";

/** What a description may say of ZooKeeper's own servers, which is nothing to their clients. */
export const serverOnlySettings: readonly IgnorableField[] = [
  "zxid",
  "epoch",
  "log",
  "observer",
  ...zookeeperOnlyFields,
  "write",
  "wipe",
];
