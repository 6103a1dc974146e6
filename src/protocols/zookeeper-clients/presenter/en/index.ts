/** English messages shared by the protocols that use the ZooKeeper service. */
import { en as electionTable } from "./election-table.ts";

export const texts = { electionTable };

/**
 * The translatable strings about ZooKeeper sessions and znodes. They are shared by the elections that run on top of
 * ZooKeeper, such as Curator's and Kafka's.
 */
export type ZnodeMessages = typeof texts;
