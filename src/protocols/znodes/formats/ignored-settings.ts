import { type Ignorable, zookeepersAlone } from "../../../scenario/model/protocol-extension.ts";

/** What a description may say of ZooKeeper's own servers, which is nothing to their clients. */
export const ofServersAlone: readonly Ignorable[] = [
  "zxid",
  "epoch",
  "log",
  "observer",
  ...zookeepersAlone,
  "write",
  "wipe",
];
