/** English messages shared by the protocols that use the ZooKeeper service. */
import { texts as electionTable } from "./election-table.en.ts";

export const texts = { electionTable };

/**
 * The election table messages about znodes that every language must provide. They are shared by the elections that run
 * on top of ZooKeeper, such as Curator's and Kafka's.
 */
export type ZnodeMessages = typeof texts;
