/** All English text for the election in which servers race to create a znode in ZooKeeper. */

import { en as words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { short, words };

/**
 * The messages that every language must provide for the `znode-race` protocol, in which servers race to create one
 * znode.
 */
export type RaceMessages = typeof texts;
