/** English messages shared by the protocols that use the ZooKeeper service. */
import { en as electionTable } from "./election-table.ts";

export const texts = { electionTable };

/** The shared znode messages that every language must provide. */
export type ZnodeMessages = typeof texts;
