/** English messages shared by the protocols that use the ZooKeeper service. */
import { en as electionTable } from "./election-table.ts";

export const texts = { electionTable };

/** The messages shared by the protocols that use ZooKeeper. Every language must provide them. */
export type ZnodeMessages = typeof texts;
