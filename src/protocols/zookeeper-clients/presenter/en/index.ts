/** English messages shared by the protocols that use the ZooKeeper service. */
import { en as board } from "./election-table.ts";

export const texts = { board };

/** The shared znode messages that every language must provide. */
export type ZnodeMessages = typeof texts;
