/** All English text for the election in which servers race to create a znode in ZooKeeper. */

import { texts as words } from "./explain-full.en.ts";
import { texts as short } from "./explain-short.en.ts";

export const texts = { short, words };

/**
 * The messages that every language must provide for the `znode-race` protocol, in which servers race to create one
 * znode.
 */
export type RaceMessages = typeof texts;
