/** What what protocols that ask ZooKeeper have in common says about itself, in English. */
import { en as board } from "./board.ts";

export const texts = { board };

/** What a language must provide. */
export type ZnodeMessages = typeof texts;
